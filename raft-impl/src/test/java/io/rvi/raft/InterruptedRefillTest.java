package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests moving a partition back to its original node. The partition's log begins with a
 * configuration in which that node is the only voter.
 */
@Tag("slow")
final class InterruptedRefillTest {
  private static final String ON_APPEND = "RaftServerImpl.appendEntries";
  private static final int RECORDS = 12;

  private final AtomicInteger refusals = new AtomicInteger();
  private final AtomicBoolean refillBegan = new AtomicBoolean();

  @Test
  void shouldKeepAllRecordsWhenTheNodeRestartsWithAPrefixOfTheLog() throws Exception {
    try (ContractCluster cluster =
        EmbeddedClusters.of(new RaftBackend()).create(3, Map.of("request.deadline", "60s"))) {
      LogClient client = cluster.connect("client", Map.of());
      client.createTopic("topic", 1, 1).get();
      ReplicatedLog log = client.open("topic", 0);
      for (int i = 0; i < RECORDS; i++) {
        log.append(new byte[512 * 1024]).get();
      }
      NodeId first = client.describe("topic").get().partitions().get(0).replicas().get(0);
      NodeId second = cluster.nodes().stream().filter(n -> !n.equals(first)).toList().get(0);
      client.reassign("topic", 0, List.of(second)).get();
      await("the deletion of the old replica", () -> groupsOn(cluster, first) == 1);

      CodeInjectionForTesting.put(ON_APPEND, this::deliverOnlyTheFirstBatch);
      var returned = client.reassign("topic", 0, List.of(first));
      await("a stalled refill", () -> refusals.get() > 10);
      cluster.stop(first);
      refillBegan.set(false);
      cluster.start(first);
      await("a new refill, or an election", () -> refillBegan.get() || returned.isDone());
      CodeInjectionForTesting.remove(ON_APPEND);
      returned.get();

      assertThat(log.append(new byte[1]).get().offset()).isEqualTo(RECORDS);
    } finally {
      CodeInjectionForTesting.remove(ON_APPEND);
    }
  }

  private boolean deliverOnlyTheFirstBatch(Object local, Object remote, Object... arguments) {
    if (arguments[1] instanceof AppendEntriesRequestProto request
        && request.getInitializing()
        && request.getEntriesCount() > 0) {
      if (request.hasPreviousLog()) {
        refusals.addAndGet(refillBegan.get() ? 1 : 0);
        throw new IllegalStateException("the test drops this batch");
      }
      refillBegan.set(true);
    }
    return true;
  }

  private static int groupsOn(ContractCluster cluster, NodeId node) {
    return cluster.dataDir(node).resolve("groups").toFile().list().length;
  }
}
