package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Appended;
import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the resources that partitions share: calls to the catalog (the Raft group that stores the
 * topics), and retries.
 */
final class ManyPartitionsTest {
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

  private static List<Long> appendToAll(LogClient client) {
    List<CompletableFuture<Appended>> appends =
        IntStream.range(0, MANY).mapToObj(i -> client.open("t", i).append(new byte[1])).toList();
    return appends.stream().map(append -> append.join().offset()).toList();
  }
}
