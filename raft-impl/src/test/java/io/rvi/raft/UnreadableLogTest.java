package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.raft.storage.SegmentFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a flipped bit in the oldest segment of a running leader. */
@Tag("slow")
final class UnreadableLogTest {
  private static final int RECORDS = 20;
  private static final int RECORD_BYTES = 300_000;

  private ContractCluster cluster;
  private LogClient client;

  @BeforeEach
  void startCluster() throws Exception {
    cluster =
        EmbeddedClusters.of(new RaftBackend())
            .withSetting("failureDetection", "4s") // Keeps the damaged node the leader.
            .create(
                3, Map.of("request.deadline", "30s", "raft.server.log.segment.size.max", "1MiB"));
    client = cluster.connect("client", Map.of());
  }

  @AfterEach
  void stopCluster() {
    cluster.close();
  }

  @Test
  void shouldServeTheReadFromAnotherReplicaAndNameTheFile() throws Exception {
    fill(2); // With two replicas, the damaged one is not replaced.
    NodeId damaged = leader();
    Path file = flipBit(damaged);

    assertThat(readFirst()).hasSize(RECORD_BYTES).containsOnly(0);

    await(
        "the status to name the file",
        () -> cluster.status(damaged).detail().contains(file + " is damaged"));
    assertThat(cluster.status(damaged).detail()).contains("restore the file");
    LogClient hasty = cluster.connect("hasty", Map.of("request.deadline", "2s"));
    assertThatThrownBy(() -> hasty.transferLeadership("t", 0, damaged).get())
        .isInstanceOf(ExecutionException.class);
    assertThat(leader()).isNotEqualTo(damaged);
  }

  @Test
  void shouldRefillAWipedFollowerFromAnIntactReplicaAndThenTheDamagedOne() throws Exception {
    fill(3);
    NodeId damaged = leader();
    NodeId wiped = cluster.nodes().get(damaged.value() % 3);
    Path file = flipBit(damaged);

    cluster.stop(wiped);
    DataDirs.deleteTree(cluster.dataDir(wiped));
    cluster.start(wiped);

    await(
        "the status to name the file",
        () -> cluster.status(damaged).detail().contains(file.toString()));
    await(
        "the damaged replica to be deleted",
        () -> !cluster.status(damaged).detail().contains(file.toString()));
    await("three full voters", () -> holdingAll() == 3 && describe().inSync().size() == 3);
    client.transferLeadership("t", 0, damaged).get();
    assertThat(readFirst()).hasSize(RECORD_BYTES).containsOnly(0);
    assertThat(leader()).isEqualTo(damaged);
  }

  private void fill(int replicas) throws Exception {
    client.createTopic("t", 1, replicas).get();
    ReplicatedLog log = client.open("t", 0);
    for (int i = 0; i < RECORDS; i++) {
      log.append(new byte[RECORD_BYTES]).get();
    }
    await("all to have the records", () -> holdingAll() == replicas);
  }

  /**
   * Flips a bit in the first record on disk, and returns the damaged file. The record's segment was
   * evicted from the cache long ago.
   */
  private Path flipBit(NodeId node) throws IOException {
    try (Stream<Path> groups = Files.list(cluster.dataDir(node).resolve("groups"))) {
      for (Path group : groups.toList()) {
        for (SegmentFile file : SegmentFile.of(group)) {
          if (file.lastIndex().isPresent() && Files.size(file.path()) > RECORD_BYTES) {
            byte[] bytes = Files.readAllBytes(file.path());
            bytes[RECORD_BYTES / 2] ^= 1;
            return Files.write(file.path(), bytes);
          }
        }
      }
    }
    throw new AssertionError(node + " has no closed segment with records");
  }

  private byte[] readFirst() throws Exception {
    return client.open("t", 0).read(0, 1, Consistency.COMMITTED).get().records().get(0).payload();
  }

  private TopicDescription.Partition describe() {
    return client.describe("t").join().partitions().get(0);
  }

  private NodeId leader() {
    return Waits.awaitLeader(client, "t");
  }

  private long holdingAll() {
    return describe().replicaStates().stream()
        .filter(state -> state.highWatermark() == RECORDS)
        .count();
  }
}
