package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests an election between two running replicas. One of them is up to date, but it joined the
 * group while the other was down.
 */
@Tag("slow")
final class UnknownCandidateTest {
  @Test
  void shouldElectAReplicaThatTheOtherVoterHasNeverHeardOf() throws Exception {
    try (ContractCluster cluster =
        EmbeddedClusters.of(new RaftBackend()).create(4, Map.of("request.deadline", "30s"))) {
      // given
      LogClient client = cluster.connect("client", Map.of());
      client.createTopic("topic", 1, 3).get();
      ReplicatedLog log = client.open("topic", 0);
      log.append(new byte[1]).get();
      await(
          "three copies",
          () ->
              partition(client).replicaStates().stream()
                      .filter(state -> state.logEnd() == 1)
                      .count()
                  == 3);
      List<NodeId> first = partition(client).replicas();
      NodeId crashed = first.get(1);
      NodeId absent = first.get(2);
      NodeId joined =
          cluster.nodes().stream().filter(node -> !first.contains(node)).findFirst().orElseThrow();
      cluster.kill(absent);
      var unused = client.reassign("topic", 0, List.of(joined, crashed, absent));
      await(
          "the first replica to leave",
          () -> Set.copyOf(partition(client).inSync()).equals(Set.of(joined, crashed, absent)));
      log.append(new byte[1]).get();
      await(
          "the new replica to have all",
          () ->
              partition(client).replicaStates().stream()
                  .anyMatch(state -> state.node().equals(joined) && state.logEnd() == 2));

      // when
      cluster.kill(crashed);
      cluster.stop(joined);
      cluster.start(absent);
      cluster.start(joined);

      // then
      assertThat(log.append(new byte[1]).get().offset()).isEqualTo(2);
    }
  }

  private static TopicDescription.Partition partition(LogClient client) {
    return client.describe("topic").join().partitions().get(0);
  }
}
