package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.link.NodeLink;
import io.rvi.raft.storage.RetainedLog;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.SnapshotStore;
import io.rvi.raft.storage.StoredGroups;
import io.rvi.raft.wire.AppendReply;
import io.rvi.raft.wire.AppendRequest;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.OfflineLog;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts nodes on the files that a crash leaves at each step of taking a snapshot, purging the log
 * and installing a snapshot. It also starts nodes on purged logs that are damaged. Each state is
 * assembled from real files.
 */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Each test starts its own cluster.
final class PurgedLogTest {
  private static final NodeId FIRST = new NodeId(1);
  private static final NodeId SECOND = new NodeId(2);
  private static final NodeId THIRD = new NodeId(3);
  private static final int RECORDS = 40;

  /**
   * The nodes' settings. Retention keeps a record for at least twice the request deadline, because
   * its producer may still retry it. The short deadline reduces that time to two seconds.
   */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "log.retention.bytes", "32KiB",
          "raft.server.log.segment.size.max", "16KiB",
          "request.deadline", "1s");

  @TempDir private Path copies;
  private Relay toFirst;
  private ContractCluster cluster;
  private LogClient client;
  private ReplicatedLog log;

  /** A change to the files in a group's {@code current} directory. */
  private interface Step {
    void apply(Path current) throws IOException;
  }

  @AfterEach
  void stopCluster() throws IOException {
    cluster.close();
    toFirst.close();
  }

  @Test
  void shouldStartAfterACrashAtAnyStepOfTakingASnapshotAndPurging() throws Exception {
    // given copies of the files from before and after a purge (the purge is blocked until the first
    // copy is taken)
    start(1);
    Path obstacle = Files.createDirectory(snapshot(FIRST).resolveSibling("snapshot-1.new"));
    append(0, RECORDS);
    await("a report", () -> cluster.status(FIRST).detail().contains("deleting old records of t/0"));
    cluster.kill(FIRST);
    Files.delete(obstacle);
    Path before = backUp(FIRST);
    cluster.start(FIRST);
    awaitStart(RECORDS / 2);
    cluster.kill(FIRST);
    byte[] snapshot = Files.readAllBytes(snapshot(FIRST));
    restore(FIRST, before);
    Files.write(snapshot(FIRST), snapshot);
    List<SegmentFile> obsolete = RetainedLog.read(home(FIRST)).obsolete();

    Map<String, Step> steps = new LinkedHashMap<>();
    steps.put("half written", at -> Files.write(at.resolve("snapshot-1.new"), new byte[] {1, 0}));
    steps.put("written", at -> Files.write(at.resolve("snapshot-1.new"), snapshot));
    steps.put("renamed", at -> Files.move(at.resolve("snapshot-1.new"), at.resolve("snapshot-1")));
    steps.put("oldest deleted", at -> Files.delete(obsolete.get(0).path()));
    steps.put("deleted out of order by a power loss", at -> Files.delete(obsolete.get(2).path()));
    steps.put("voters lost too", at -> Files.write(at.resolve("raft-meta.conf"), new byte[0]));
    restore(FIRST, before);

    checkAfterEachStep(
        steps,
        FIRST,
        () -> {
          assertThat(readOffline(FIRST)).isEqualTo(RECORDS);
          cluster.start(FIRST);
          reconnect();

          assertThat(
                  log.read(RECORDS - 1, 1, Consistency.COMMITTED).get().records().get(0).payload())
              .isEqualTo(payload(RECORDS - 1));
          append(RECORDS, RECORDS + 1);
          awaitStart(RECORDS / 2);
          await("the purge", () -> !Files.exists(obsolete.get(1).path()));
          cluster.kill(FIRST);
        });
  }

  @Test
  void shouldStartAfterACrashAtAnyStepOfInstallingASnapshot() throws Exception {
    // given a follower's files from before the leader's snapshot
    start(3);
    append(0, 8);
    awaitOnAll(8);
    cluster.kill(THIRD);
    append(8, RECORDS);
    awaitStart(RECORDS / 2);
    byte[] snapshot = Files.readAllBytes(snapshot(Waits.awaitLeader(client, "t")));
    List<SegmentFile> old = SegmentFile.of(home(THIRD));
    SegmentFile open = old.get(old.size() - 1);
    byte[] stale = Files.readAllBytes(open.path());

    Map<String, Step> steps = new LinkedHashMap<>();
    steps.put("half written", at -> Files.write(at.resolve("snapshot-1.new"), new byte[] {1, 0}));
    steps.put(
        "stored, and Ratis has moved its directory aside",
        at -> {
          Files.write(at.resolve("snapshot-1"), snapshot);
          Files.createDirectories(at.resolveSibling("tmp").resolve("snapshot-"));
          Files.createDirectories(at.resolveSibling("sm.tmp20270101"));
          Files.deleteIfExists(at.resolveSibling("sm"));
        });
    steps.put("oldest deleted", at -> Files.delete(old.get(0).path()));
    steps.put("open segment deleted first by a power loss", at -> Files.delete(open.path()));
    steps.put("all deleted", at -> deleteSegments(THIRD));

    checkAfterEachStep(
        steps,
        THIRD,
        () -> {
          var unused = readOffline(THIRD);
          cluster.start(THIRD);
          awaitOnAll(RECORDS);
          cluster.stop(THIRD);
          assertThat(readOffline(THIRD)).isEqualTo(RECORDS);
        });

    // A power loss can also bring back the old open segment beside the new ones.

    cluster.start(THIRD);
    awaitOnAll(RECORDS);
    cluster.stop(THIRD);
    Files.write(open.path(), stale);
    cluster.start(THIRD);
    assertThat(open.path()).doesNotExist();
    append(RECORDS, RECORDS + 1);
    awaitOnAll(RECORDS + 1);
  }

  @Test
  void shouldRefuseAPurgedLogThatLacksAnythingAfterItsPrefix() throws Exception {
    start(1);
    append(0, RECORDS);
    awaitStart(RECORDS / 2);
    cluster.stop(FIRST);
    Path intact = backUp(FIRST);
    List<SegmentFile> kept = RetainedLog.read(home(FIRST)).segments();
    byte[] flipped = Files.readAllBytes(snapshot(FIRST));
    flipped[20] ^= 1;

    assertRefused(intact, at -> Files.delete(kept.get(0).path()), "no file holds the entries");
    assertThatThrownBy(() -> readOffline(FIRST)).hasMessageContaining("follows a gap");
    assertRefused(intact, at -> Files.delete(kept.get(1).path()), "no file holds the entries");
    assertThatThrownBy(() -> readOffline(FIRST)).hasMessageContaining("follows a gap");
    assertRefused(intact, at -> deleteSegments(FIRST), "the newest segment of the log is missing");
    assertRefused(intact, at -> Files.delete(snapshot(FIRST)), "no file holds the entries 0 to");
    assertThatThrownBy(() -> readOffline(FIRST)).hasMessageContaining("follows a gap");
    assertRefused(intact, at -> Files.write(snapshot(FIRST), flipped), "snapshot-1 is damaged");
    assertThatThrownBy(() -> readOffline(FIRST)).hasMessageContaining("snapshot-1 is damaged");
  }

  @Test
  void shouldRecognizeTheRetryOfADeletedBatchAfterARestart() throws Exception {
    start(1);
    append(0, 1);
    assertThat(writeTheSameBatch()).isEqualTo(1);
    append(2, RECORDS);
    awaitStart(RECORDS / 2);
    cluster.kill(FIRST);
    cluster.start(FIRST);
    append(RECORDS, RECORDS + 1);

    assertThat(writeTheSameBatch()).isEqualTo(1);
    append(RECORDS + 1, RECORDS + 2);
  }

  @Test
  void shouldStopAReplicaWhoseCommittedRecordsALeadersSnapshotWouldReplace() throws Exception {
    // given that only the first node has some records, and the others have moved on without them
    start(3);
    append(0, 1);
    awaitOnAll(1);
    cluster.kill(THIRD);
    cluster.stop(SECOND);
    Path older = backUp(SECOND);
    cluster.start(SECOND);
    append(1, 3);
    // A follower learns of a commit only after the next tick of the leader's heartbeat timer.
    await("the first node to learn of the commits", () -> holders(3).contains(FIRST));
    cluster.stop(FIRST);
    cluster.kill(SECOND);
    restore(SECOND, older);
    cluster.start(SECOND);
    cluster.start(THIRD);
    reconnect();
    append(1, RECORDS);
    awaitStart(RECORDS / 2);

    // when
    cluster.start(FIRST);

    // then
    await("the owner to stop", () -> cluster.status(FIRST).state() == NodeStatus.State.FAILED);
    assertThat(cluster.status(FIRST).detail()).contains("t/0", "committed records would be lost");
    cluster.stop(FIRST);
    assertThat(snapshot(FIRST)).doesNotExist();
    assertThat(readOffline(FIRST)).isEqualTo(3);
  }

  private void start(int nodes) throws Exception {
    toFirst = new Relay(FIRST);
    cluster = EmbeddedClusters.of(toFirst.before(new RaftBackend())).create(nodes, SETTINGS);
    client = cluster.connect("client", Map.of("request.deadline", "50s"));
    client.createTopic("t", 1, nodes).get();
    log = client.open("t", 0);
  }

  /** Opens a new client, because an existing client refuses a cluster that has been rolled back. */
  private void reconnect() throws StartException {
    client.close();
    client = cluster.connect("client-" + UUID.randomUUID(), Map.of("request.deadline", "50s"));
    log = client.open("t", 0);
  }

  /** Applies the steps one after another to a stopped node, and checks the state after each. */
  private void checkAfterEachStep(Map<String, Step> steps, NodeId node, Executable check)
      throws Exception {
    for (Map.Entry<String, Step> step : steps.entrySet()) {
      step.getValue().apply(home(node).resolve("current"));
      Path state = backUp(node);
      assertDoesNotThrow(check, step.getKey());
      restore(node, state);
    }
  }

  private void assertRefused(Path intact, Step damage, String message) throws IOException {
    restore(FIRST, intact);
    damage.apply(home(FIRST).resolve("current"));
    List<SegmentFile> files = SegmentFile.of(home(FIRST));

    assertThatThrownBy(() -> cluster.start(FIRST))
        .isInstanceOfSatisfying(
            StartException.class, e -> assertThat(e.kind()).isEqualTo(StartException.Kind.STORAGE))
        .hasMessageContaining(message);
    assertThat(SegmentFile.of(home(FIRST))).isEqualTo(files);
  }

  private long writeTheSameBatch() throws Exception {
    NodeLink link =
        NodeLink.to(FIRST, toFirst.listen(), RatisProperties.client(Settings.defaults()));
    try {
      UUID group = UUID.fromString(home(FIRST).toFile().getName());
      RaftClientReply reply =
          link.write(
                  RaftGroupId.valueOf(group),
                  AppendRequest.encode(new UUID(1, 1), 0, 0, 0, List.of(payload(1))))
              .get();
      return AppendReply.parse(reply.getMessage().getContent()).baseOffset();
    } finally {
      link.close();
    }
  }

  /** Checks the records of a stopped node, and returns the offset after the last one. */
  private long readOffline(NodeId node) throws IOException {
    try (OfflineLog stored = new RaftBackend().readOffline(cluster.dataDir(node), "t", 0)) {
      long next = stored.startOffset();
      for (Optional<OfflineLog.Entry> e = stored.next(); e.isPresent(); e = stored.next()) {
        assertThat(e.get().offset()).isEqualTo(next);
        assertThat(e.get().payload()).isEqualTo(payload(next++));
      }
      return next;
    }
  }

  private void append(long from, long end) {
    for (long offset = from; offset < end; offset++) {
      assertThat(log.append(payload(offset)).join().offset()).isEqualTo(offset);
    }
  }

  private static byte[] payload(long offset) {
    return ByteBuffer.allocate(4 << 10).putLong(offset).array();
  }

  private void awaitStart(long atLeast) {
    await("the start offset to reach " + atLeast, () -> log.startOffset().join() >= atLeast);
  }

  private void awaitOnAll(long records) {
    await("all replicas to hold " + records, () -> holders(records).containsAll(cluster.nodes()));
  }

  /** Returns the nodes whose high watermark equals {@code records}. */
  private List<NodeId> holders(long records) {
    return client.describe("t").join().partitions().get(0).replicaStates().stream()
        .filter(replica -> replica.highWatermark() == records)
        .map(TopicDescription.ReplicaState::node)
        .toList();
  }

  private void deleteSegments(NodeId node) throws IOException {
    for (SegmentFile segment : SegmentFile.of(home(node))) {
      Files.delete(segment.path());
    }
  }

  private Path home(NodeId node) throws IOException {
    return StoredGroups.home(cluster.dataDir(node), "t");
  }

  private Path snapshot(NodeId node) throws IOException {
    return SnapshotStore.fileIn(home(node));
  }

  private Path backUp(NodeId node) throws IOException {
    Path copy = Files.createTempDirectory(copies, "state").resolve("copy");
    DataDirs.copyTree(cluster.dataDir(node), copy);
    return copy;
  }

  private void restore(NodeId node, Path copy) throws IOException {
    DataDirs.deleteTree(cluster.dataDir(node));
    DataDirs.copyTree(copy, cluster.dataDir(node));
  }
}
