package io.rvi.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how a leadership transfer affects writers. */
@Tag("slow")
final class LeadershipTransferTest {
  /**
   * A transfer to a node that is down must not block writers. Ratis itself refuses all writes
   * during a leadership transfer, even if the target is down.
   */
  @Test
  void shouldGoOnWritingWhileAReplicaThatIsDownIsAskedToLead() throws Exception {
    try (ContractCluster cluster = EmbeddedClusters.of(new RaftBackend()).create(3, Map.of())) {
      // given
      LogClient client = cluster.connect("client", Map.of("request.deadline", "20s"));
      client.createTopic("t", 1, 3).get();
      client.open("t", 0).append(new byte[1]).get();
      NodeId leader = Waits.awaitLeader(client, "t");
      NodeId down =
          cluster.nodes().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
      cluster.kill(down);
      client.open("t", 0).append(new byte[1]).get();

      // when
      LogClient hasty = cluster.connect("hasty", Map.of("request.deadline", "12s"));
      CompletableFuture<Void> transfer = hasty.transferLeadership("t", 0, down);
      ReplicatedLog log = cluster.connect("writer", Map.of("request.deadline", "8s")).open("t", 0);
      long written = 0;
      while (!transfer.isDone()) {
        log.append(new byte[1]).get();
        written++;
      }

      // then
      assertThat(transfer).isCompletedExceptionally();
      assertThat(written).isPositive();
    }
  }
}
