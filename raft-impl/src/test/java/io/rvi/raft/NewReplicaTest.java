package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how a replica that has not received any entries yet counts towards a majority. */
@Tag("slow")
final class NewReplicaTest {
  private ContractCluster cluster;
  private LogClient client;

  @BeforeEach
  void startCluster() throws Exception {
    cluster = EmbeddedClusters.of(new RaftBackend()).create(3, Map.of("request.deadline", "30s"));
    client = cluster.connect("client", Map.of());
    client.createTopic("any", 1, 3).get();
  }

  @AfterEach
  void stopCluster() {
    cluster.close();
  }

  /** The majority consists of one replica that has the record and one that is still empty. */
  @Test
  void shouldElectALeaderByTheVoteOfAReplicaThatHasNothingYet() throws Exception {
    // given a topic that was created while one of its replicas was down
    NodeId absent = cluster.nodes().get(2);
    cluster.kill(absent);
    client.createTopic("topic", 1, 3).get();
    ReplicatedLog log = client.open("topic", 0);
    log.append("committed".getBytes(StandardCharsets.UTF_8)).get();

    // when the leader dies before the absent replica starts
    NodeId leader = Waits.awaitLeader(client, "topic");
    cluster.kill(leader);
    cluster.start(absent);

    // then
    assertThat(log.append("next".getBytes(StandardCharsets.UTF_8)).get().offset()).isEqualTo(1);
  }

  @Test
  void shouldCountTheVoteOfAnInitialVoterThatMissedAReassignment() throws Exception {
    // given
    NodeId crashed = cluster.nodes().get(1);
    NodeId absent = cluster.nodes().get(2);
    cluster.kill(absent);
    client.createTopic("topic", 1, 3).get();
    ReplicatedLog log = client.open("topic", 0);
    log.append(new byte[1]).get();
    List<NodeId> target = new ArrayList<>(partition().replicas());
    Collections.reverse(target);
    var unused = client.reassign("topic", 0, target);
    await("the reassignment to be recorded", () -> partition().replicas().equals(target));

    // when
    cluster.kill(crashed);
    cluster.start(absent);

    // then
    assertThat(log.append(new byte[1]).get().offset()).isEqualTo(1);
  }

  private TopicDescription.Partition partition() {
    return client.describe("topic").join().partitions().get(0);
  }
}
