package io.rvi.raft;

import static io.rvi.raft.DroppedMessages.drop;
import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.link.NodeLink;
import io.rvi.raft.ratis.VoteFile;
import io.rvi.raft.storage.StoredGroups;
import io.rvi.raft.storage.StoredLog;
import io.rvi.raft.wire.Query;
import io.rvi.raft.wire.Standing;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a cluster in which one node is restored from a backup, another lags, and only the third,
 * called the owner, has the latest records.
 */
@Tag("slow")
final class CommittedRecordsTest {
  private static final NodeId OWNER = new NodeId(1);
  private static final NodeId RESTORED = new NodeId(2);
  private static final NodeId LAGGING = new NodeId(3);
  private static final int RECORDS = 20;

  private Relay toOwner;
  private ContractCluster cluster;
  private LogClient client;

  @BeforeEach
  void leaveOnlyTheOwnerRunning(@TempDir Path backups) throws Exception {
    toOwner = new Relay(OWNER);
    cluster =
        EmbeddedClusters.of(toOwner.before(new RaftBackend()))
            .create(3, Map.of("request.deadline", "30s"));
    client = cluster.connect("client", Map.of());
    client.createTopic("t", 1, 3).get();
    append();
    awaitOnAll(1);
    cluster.stop(RESTORED);
    DataDirs.copyTree(cluster.dataDir(RESTORED), backups.resolve("copy"));
    cluster.kill(LAGGING);
    // Each group now begins a term that neither the backup nor the lagging node knows of.
    cluster.kill(OWNER);
    cluster.start(OWNER);
    cluster.start(RESTORED);
    for (int i = 1; i < RECORDS; i++) {
      append();
    }
    Path home = StoredGroups.home(cluster.dataDir(OWNER), "t");
    long last = new StoredLog(home).lastEntry().orElseThrow().getIndex();
    await("the owner to store its commit point", () -> StoredGroups.committedIndex(home) >= last);
    cluster.kill(RESTORED);
    DataDirs.deleteTree(cluster.dataDir(RESTORED));
    DataDirs.copyTree(backups.resolve("copy"), cluster.dataDir(RESTORED));
  }

  @AfterEach
  void stopCluster() throws IOException {
    DroppedMessages.dropNone();
    cluster.close();
    toOwner.close();
  }

  @Test
  void shouldWaitForARestartedOwnerWhoseMessagesDoNotArrive() throws Exception {
    cluster.kill(OWNER);
    drop((from, to) -> from.equals(OWNER));
    cluster.start(OWNER);

    startTheOthers();

    assertThatTheyWait();
    DroppedMessages.dropNone();
    assertThat(append()).isEqualTo(RECORDS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldWaitForAnOwnerThatCannotStoreATerm(boolean refusesConnections) throws Exception {
    await("the owner to step down", () -> describe().leader().isEmpty());
    List<Path> obstacles;
    try (Stream<Path> groups = Files.list(cluster.dataDir(OWNER).resolve("groups"))) {
      obstacles = groups.map(home -> VoteFile.in(home).resolveSibling("raft-meta.new")).toList();
    }
    for (Path obstacle : obstacles) {
      Files.createDirectory(obstacle);
    }
    cluster.start(LAGGING);
    await("the owner to fail", () -> cluster.status(OWNER).state() == NodeStatus.State.FAILED);
    // Make LAGGING forget what OWNER has committed, so that it must learn this again although
    // OWNER's replica has closed.
    cluster.kill(LAGGING);
    if (refusesConnections) {
      toOwner.cut();
    }

    startTheOthers();

    assertThatTheyWait();
    cluster.kill(OWNER);
    for (Path obstacle : obstacles) {
      Files.delete(obstacle);
    }
    cluster.start(OWNER);
    assertThat(append()).isEqualTo(RECORDS);
  }

  @Test
  void shouldStopAnOwnerThatReturnsTooLateUntilItsRecordsAreGivenUp() throws Exception {
    cluster.kill(OWNER);
    StoredLog log = new StoredLog(StoredGroups.home(cluster.dataDir(OWNER), "t"));
    var last = log.lastEntry().orElseThrow();
    startTheOthers();
    assertThat(append()).isEqualTo(1);
    assertThat(cluster.status(RESTORED).detail()).contains("without knowing the logs of " + OWNER);

    cluster.start(OWNER);

    await("the owner to stop", () -> cluster.status(OWNER).state() == NodeStatus.State.FAILED);
    Path file = StoredGroups.commitFile(cluster.dataDir(OWNER), "t");
    assertThat(cluster.status(OWNER).detail())
        .contains(
            "t/0",
            "committed records would be lost",
            cluster.dataDir(OWNER).resolve("groups/*/current/committed-1").toString());
    assertThat(append()).isEqualTo(2);
    cluster.stop(OWNER);
    assertThat(log.lastEntry()).contains(last);

    Files.delete(file);
    cluster.start(OWNER);
    awaitOnAll(3);
  }

  @Test
  void shouldAnswerThatItIsOpeningWhileItReadsItsLogs() throws Exception {
    // given a disk that blocks the first read of a replica's files
    cluster.kill(OWNER);
    Path file = StoredGroups.commitFile(cluster.dataDir(OWNER), "t");
    byte[] stored = Files.readAllBytes(file);
    Files.delete(file);
    assertThat(new ProcessBuilder("mkfifo", file.toString()).start().waitFor()).isZero();
    UUID group = UUID.fromString(StoredGroups.home(cluster.dataDir(OWNER), "t").toFile().getName());
    FutureTask<Boolean> start =
        new FutureTask<>(
            () -> {
              cluster.start(OWNER);
              return true;
            });
    new Thread(start).start();

    // when that read has begun
    try (OutputStream disk = Files.newOutputStream(file)) {
      NodeLink link =
          NodeLink.to(OWNER, toOwner.listen(), RatisProperties.client(Settings.defaults()));
      try {
        ByteString query = new Query.Standings(List.of(group)).encode();
        ByteString answer = link.ask(RaftGroupId.randomId(), query).get().getMessage().getContent();
        assertThat(Standing.parse(answer)).containsExactly(Standing.OPENING);
      } finally {
        link.close();
        Files.delete(file);
        disk.write(stored);
      }
    } finally {
      start.get();
    }

    // then
    startTheOthers();
    assertThat(append()).isEqualTo(RECORDS);
  }

  private void startTheOthers() throws StartException {
    cluster.start(LAGGING);
    cluster.start(RESTORED);
  }

  /**
   * Asserts that the other nodes elect no leader. The wait ends when the election is reported as
   * overdue, which happens only after all timers have expired.
   */
  private void assertThatTheyWait() {
    String cause = "t/0 is overdue: " + OWNER + " has a newer log and must lead";
    await(
        "an explanation or a leader",
        () -> cluster.status(RESTORED).detail().contains(cause) || describe().leader().isPresent());
    assertThat(describe().leader()).isEmpty();
  }

  private long append() throws Exception {
    return client.open("t", 0).append(new byte[1]).get().offset();
  }

  private TopicDescription.Partition describe() {
    return client.describe("t").join().partitions().get(0);
  }

  private void awaitOnAll(long records) {
    await(
        "all replicas to hold " + records,
        () ->
            describe().replicaStates().stream()
                    .filter(state -> state.highWatermark() == records)
                    .count()
                == 3);
  }
}
