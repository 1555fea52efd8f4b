package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.spi.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a blocked voter change appears in the node's status until the change finishes. */
@Tag("slow")
final class OverdueRepairTest {
  @Test
  void shouldReportABlockedChangeAndClearItOnceItFinishes() throws Exception {
    try (ContractCluster cluster = EmbeddedClusters.of(new RaftBackend()).create(3, Map.of())) {
      LogClient client = cluster.connect("client", Map.of("request.deadline", "90s"));
      client.createTopic("t", 1, 1).get();
      NodeId leader = client.describe("t").get().partitions().get(0).replicas().get(0);
      NodeId down = cluster.nodes().get(leader.value() % 3);
      cluster.kill(down);

      CompletableFuture<Void> change = client.reassign("t", 0, List.of(leader, down));

      String report = "t/0 is overdue: no replica is ready on [" + down + "]";
      await(report, () -> cluster.status(leader).detail().contains(report));
      assertThat(cluster.status(leader).state()).isEqualTo(NodeStatus.State.RUNNING);
      cluster.start(down);
      change.get();
      await("the report to clear", () -> cluster.status(leader).detail().isEmpty());
    }
  }
}
