package io.rvi.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that leaders are spread evenly again after a node has been down. */
@Tag("slow")
final class PreferredLeaderElectionTest {
  private static final int PARTITIONS = 3;

  @Test
  void shouldReturnLeadershipToThePreferredLeaderOnceThatIsLevel() throws Exception {
    Map<String, String> settings = Map.of("leader.imbalance.check.interval", "300ms");
    try (ContractCluster cluster = EmbeddedClusters.of(new RaftBackend()).create(3, settings)) {
      // given
      LogClient client = cluster.connect("client", Map.of("request.deadline", "20s"));
      client.createTopic("t", PARTITIONS, 3).get();
      Waits.await("each preferred leader leads", () -> areAllPreferred(client));
      NodeId away = partitions(client).get(0).replicas().get(0);

      // when other nodes take over leadership and records are written while the node is down
      cluster.kill(away);
      for (int partition = 0; partition < PARTITIONS; partition++) {
        client.open("t", partition).append(new byte[1]).get();
      }
      assertThat(partitions(client)).noneMatch(partition -> leads(partition, away));
      cluster.start(away);

      // then
      Waits.await("it leads again", () -> areAllPreferred(client));
      for (int partition = 0; partition < PARTITIONS; partition++) {
        assertThat(client.open("t", partition).append(new byte[1]).get().offset()).isEqualTo(1);
      }
    }
  }

  private static boolean areAllPreferred(LogClient client) {
    return partitions(client).stream()
        .allMatch(partition -> leads(partition, partition.replicas().get(0)));
  }

  private static boolean leads(TopicDescription.Partition partition, NodeId node) {
    return partition.leader().filter(node::equals).isPresent();
  }

  private static List<TopicDescription.Partition> partitions(LogClient client) {
    try {
      return client.describe("t").get().partitions();
    } catch (InterruptedException | ExecutionException e) {
      throw new AssertionError(e);
    }
  }
}
