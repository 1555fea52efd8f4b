package io.rvi.bench.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Appended;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kafka's metadata lists only the brokers that are not fenced, so a producer can lose every broker
 * that it knows while the partition stays available.
 */
@Tag("clusters")
@Tag("reference")
final class KafkaRebootstrapTest {
  private static final NodeId LEADER = new NodeId(1);
  private static final NodeId FOLLOWER = new NodeId(2);
  private static final int APPENDS_AFTER_THE_CRASH = 200;

  @TempDir Path base;

  @Test
  void shouldAppendInOrderToABrokerThatTheProducerHasNeverSeen() throws Exception {
    try (Lab lab = Lab.open(base)) {
      Cluster cluster =
          lab.start(
              ClusterSpec.of("kafka", 2, Topology.PROCESSES)
                  .startingOften()
                  .withSettings(Map.of("flush", "none", "failureDetection", "3s")));
      try (LogClient client = cluster.connect("producer", Map.of("request.deadline", "60s"))) {
        client.createTopic("t", 1, 2).get();
        cluster.kill(FOLLOWER);
        awaitInSync(cluster, 1);
        ReplicatedLog log = client.open("t", 0);
        assertThat(log.append("first".getBytes(UTF_8)).get().offset()).isZero();
        cluster.start(FOLLOWER);
        awaitInSync(cluster, 2);

        cluster.kill(LEADER);
        List<CompletableFuture<Appended>> appends = new ArrayList<>();
        for (int i = 0; i < APPENDS_AFTER_THE_CRASH; i++) {
          appends.add(log.append(("record " + i).getBytes(UTF_8)));
          // Spreads the appends over the time in which the producer has no metadata.
          var unused = cluster.describe("t");
        }

        assertThat(appends.stream().map(append -> append.join().offset()))
            .containsExactlyElementsOf(
                LongStream.rangeClosed(1, APPENDS_AFTER_THE_CRASH).boxed().toList());
      }
    }
  }

  private static void awaitInSync(Cluster cluster, int replicas) throws Exception {
    Waits.until(
        replicas + " replicas in sync",
        () ->
            cluster.describe("t").stream()
                .map(TopicDescription::partitions)
                .flatMap(List::stream)
                .anyMatch(one -> one.leader().isPresent() && one.inSync().size() == replicas));
  }
}
