package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Appended;
import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the resources that partitions share: a client's window of in-flight batches to one node,
 * calls to the catalog (the Raft group that stores the topics), and retries.
 */
final class ManyPartitionsTest {
  private static final String ON_WRITE = "RaftServerImpl.appendTransaction";
  private static final int BATCH_BYTES = 1_024;

  /**
   * A partition count that exceeds the number of new replicas that a node reports to the catalog at
   * once.
   */
  private static final int MANY = 36;

  @Test
  @Tag("clusters")
  void shouldServeEveryPartitionOfALargeTopicThroughTheLossOfOneNodeAfterAnother()
      throws Exception {
    try (ContractCluster cluster =
            EmbeddedClusters.of(new RaftBackend())
                .create(3, Map.of("request.deadline", "60s", "failureDetection", "1s"));
        LogClient client = cluster.connect("client", Map.of())) {
      client.createTopic("t", MANY, 3).get();
      assertThat(appendToAll(client)).containsOnly(0L);

      // Followers learn of the last commit only from heartbeats.
      await(
          "every replica to know the commit",
          () ->
              client.describe("t").join().partitions().stream()
                  .flatMap(partition -> partition.replicaStates().stream())
                  .allMatch(replica -> replica.highWatermark() == 1));
      for (int i = 0; i < MANY; i++) {
        assertThat(client.open("t", i).highWatermark(Consistency.LINEARIZABLE).get()).isOne();
      }

      cluster.kill(cluster.nodes().get(0));
      assertThat(appendToAll(client)).containsOnly(1L);

      // After this, every majority needs the restarted node.
      cluster.start(cluster.nodes().get(0));
      cluster.kill(cluster.nodes().get(1));
      assertThat(appendToAll(client)).containsOnly(2L);
    }
  }

  @Test
  void shouldPipelineOnlyFullBatchesWhileOtherPartitionsFillTheLeadersWindow() throws Exception {
    CompletableFuture<Void> armed = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    Map<String, String> settings =
        Map.of(
            "request.deadline", "60s",
            "inFlight", "3",
            "batchBytes", BATCH_BYTES + "B");
    try (ContractCluster cluster = EmbeddedClusters.of(new RaftBackend()).create(1, settings)) {
      // given two partitions whose leader has stopped replying
      LogClient client = cluster.connect("client", Map.of("failureDetection", "60s"));
      client.createTopic("t", 3, 1).get();
      ReplicatedLog crowded = client.open("t", 0);
      ReplicatedLog alone = client.open("t", 1);
      ReplicatedLog trigger = client.open("t", 2);
      Stream.of(crowded, alone, trigger).forEach(log -> log.append(new byte[1]).join());
      AtomicBoolean isTrigger = new AtomicBoolean(true);
      CodeInjectionForTesting.put(
          ON_WRITE,
          (local, remote, arguments) -> {
            (isTrigger.getAndSet(false) ? armed : released).join();
            return true;
          });
      try {
        // when another partition's callback appends, so that the client decides on each record at
        // once
        var appends =
            trigger
                .append(new byte[1])
                .thenApply(
                    done -> List.of(append(alone, 1, 1, 1, 1), append(crowded, 1, BATCH_BYTES, 1)));
        armed.complete(null);
        var first = appends.get().get(0);
        var second = appends.get().get(1);
        client.close();

        // then
        assertThat(first).map(ManyPartitionsTest::wasSent).containsExactly(true, true, true, false);
        assertThat(second).map(ManyPartitionsTest::wasSent).containsExactly(true, true, false);
      } finally {
        CodeInjectionForTesting.remove(ON_WRITE);
        armed.complete(null);
        released.complete(null);
      }
    }
  }

  private static List<CompletableFuture<Appended>> append(ReplicatedLog log, int... sizes) {
    return IntStream.of(sizes).mapToObj(bytes -> log.append(new byte[bytes])).toList();
  }

  private static boolean wasSent(CompletableFuture<Appended> append) {
    return append.handle((done, failure) -> failure instanceof UnknownOutcomeException).join();
  }

  private static List<Long> appendToAll(LogClient client) {
    List<CompletableFuture<Appended>> appends =
        IntStream.range(0, MANY).mapToObj(i -> client.open("t", i).append(new byte[1])).toList();
    return appends.stream().map(append -> append.join().offset()).toList();
  }
}
