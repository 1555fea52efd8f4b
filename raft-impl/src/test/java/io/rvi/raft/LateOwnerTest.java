package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.spi.NodeStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a node that returns with committed records of several partitions, after the other nodes
 * have replaced those records.
 */
@Tag("slow")
final class LateOwnerTest {
  private static final NodeId OWNER = new NodeId(1);
  private static final List<NodeId> OTHERS = List.of(new NodeId(2), new NodeId(3));
  private static final int PARTITIONS = 3;

  @Test
  void shouldNameAllStoppedReplicasAndRejoinAfterOneRestart(@TempDir Path backups)
      throws Exception {
    try (ContractCluster cluster =
        EmbeddedClusters.of(new RaftBackend()).create(3, Map.of("request.deadline", "30s"))) {
      // given
      LogClient before = cluster.connect("before", Map.of());
      before.createTopic("t", PARTITIONS, 3).get();
      appendToAll(before);
      awaitOnAll(before, 1);
      for (NodeId node : OTHERS) {
        cluster.kill(node);
        DataDirs.copyTree(cluster.dataDir(node), backups.resolve(node.toString()));
        cluster.start(node);
      }
      appendToAll(before);
      appendToAll(before);
      awaitOnAll(before, 3);
      cluster.nodes().forEach(cluster::kill);
      for (NodeId node : OTHERS) {
        DataDirs.deleteTree(cluster.dataDir(node));
        DataDirs.copyTree(backups.resolve(node.toString()), cluster.dataDir(node));
        cluster.start(node);
      }
      LogClient after = cluster.connect("after", Map.of());
      appendToAll(after);

      // when
      cluster.start(OWNER);

      // then
      await(
          "one sentence about all stopped replicas",
          () -> cluster.status(OWNER).detail().contains("t/0, t/1, t/2 have stopped"));
      Path groups = cluster.dataDir(OWNER).resolve("groups");
      assertThat(cluster.status(OWNER).detail())
          .containsOnlyOnce(groups.resolve("*/current/committed-1").toString());
      cluster.stop(OWNER);
      try (Stream<Path> homes = Files.list(groups)) {
        for (Path home : homes.toList()) {
          Files.delete(home.resolve("current/committed-1"));
        }
      }
      cluster.start(OWNER);
      awaitOnAll(after, 2);
      assertThat(cluster.status(OWNER).state()).isEqualTo(NodeStatus.State.RUNNING);
    }
  }

  private static void appendToAll(LogClient client) throws Exception {
    for (int partition = 0; partition < PARTITIONS; partition++) {
      client.open("t", partition).append(new byte[1]).get();
    }
  }

  private static void awaitOnAll(LogClient client, long records) {
    await(
        "all replicas to hold " + records,
        () ->
            client.describe("t").join().partitions().stream()
                    .flatMap(partition -> partition.replicaStates().stream())
                    .filter(state -> state.highWatermark() == records)
                    .count()
                == 3 * PARTITIONS);
  }
}
