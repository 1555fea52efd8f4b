package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a replica that is assigned to its partition again while it is still being removed. The
 * group may still depend on the replica at that time.
 */
@Tag("slow")
final class ReturnedReplicaTest {
  private static final String TOPIC = "t";

  private ContractCluster cluster;
  private LogClient client;

  @BeforeEach
  void startCluster() throws Exception {
    cluster = EmbeddedClusters.of(new RaftBackend()).create(3, Map.of("request.deadline", "40s"));
    client = cluster.connect("client", Map.of());
  }

  @AfterEach
  void stopCluster() {
    cluster.close();
  }

  @Test
  void shouldKeepAReplicaThatIsSentAwayAndWantedBackAtOnce() throws Exception {
    client.createTopic(TOPIC, 1, 3).get();
    ReplicatedLog log = client.open(TOPIC, 0);
    List<NodeId> all = describe().replicas();

    for (int i = 0; i < 5; i++) {
      // when
      var unused = client.reassign(TOPIC, 0, List.of(all.get(0), all.get(2)));
      // Wait until the outgoing replica is listed last, which shows that the request has been
      // applied. Otherwise the next request could overtake this one.
      await("the request to show", () -> !describe().replicas().equals(all));
      log.append(new byte[1]).get();
      client.reassign(TOPIC, 0, all).get();

      // then
      long records = i + 1L;
      await("all to hold " + records, () -> holding(records) == 3);
    }
  }

  @Test
  void shouldLoseNothingWhenAMoveIsUndoneBeforeItWasNoticedToBeComplete() throws Exception {
    client.createTopic(TOPIC, 1, 1).get();
    ReplicatedLog log = client.open(TOPIC, 0);
    List<NodeId> home = describe().replicas();
    NodeId other =
        cluster.nodes().stream().filter(node -> !home.contains(node)).findFirst().orElseThrow();

    for (int i = 0; i < 5; i++) {
      // when the partition is moved back as soon as the other node has become a voter
      var unused = client.reassign(TOPIC, 0, List.of(other));
      await("the other to vote", () -> describe().inSync().contains(other));
      log.append(new byte[1]).get();
      client.reassign(TOPIC, 0, home).get();

      // then
      assertThat(log.append(new byte[1]).get().offset()).isEqualTo(2L * i + 1);
      await("the other to be dropped", () -> describe().inSync().equals(Set.copyOf(home)));
    }
    assertThat(log.highWatermark(Consistency.LINEARIZABLE).get()).isEqualTo(10);
  }

  private TopicDescription.Partition describe() {
    return client.describe(TOPIC).join().partitions().get(0);
  }

  private long holding(long records) {
    return describe().replicaStates().stream().filter(state -> state.logEnd() >= records).count();
  }
}
