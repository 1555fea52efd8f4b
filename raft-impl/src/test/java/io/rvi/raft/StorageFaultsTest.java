package io.rvi.raft;

import static io.rvi.raft.DataDirs.deleteTree;
import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.rvi.api.Appended;
import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.NotCommittedException;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.SegmentScanner;
import io.rvi.raft.storage.StoredGroups;
import io.rvi.raft.storage.StoredLog;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node whose files were damaged while it was down, or whose disk hangs while it leads. */
@Tag("slow")
final class StorageFaultsTest {
  private static final String TOPIC = "t";
  private static final int RECORDS = 20;
  private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);

  /** The tag of tests that wait for a new leader to be elected. */
  private static final String ELECTION = "election";

  /**
   * Long timeouts that keep the leader stable. A leader steps down if no follower replies in time,
   * even if the machine was merely paused. The next term would then start a new segment file.
   */
  private static final Map<String, String> STEADY =
      Map.of("failureDetection", "4s", "raft.client.rpc.request.timeout", "2s");

  private final CountDownLatch healed = new CountDownLatch(1);
  private ContractCluster cluster;
  private LogClient client;
  private ReplicatedLog log;

  @BeforeEach
  void startCluster(TestInfo test) throws Exception {
    cluster =
        EmbeddedClusters.of(new RaftBackend())
            .create(
                3,
                test.getTags().contains(ELECTION) ? Map.of("storage.stall.max", "500ms") : STEADY);
    client = cluster.connect("storage", Map.of("request.deadline", "20s"));
    client.createTopic(TOPIC, 1, 3).get();
    log = client.open(TOPIC, 0);
    for (int i = 0; i < RECORDS; i++) {
      append("r" + i);
    }
    for (NodeId node : cluster.nodes()) {
      await(node + " to be level", () -> isLevel(node));
    }
  }

  @AfterEach
  void stopCluster() {
    CodeInjectionForTesting.remove("SegmentedRaftLogWorker.runWorker");
    healed.countDown();
    cluster.close();
  }

  @Test
  void shouldFillAnEmptiedFollowerOfAnIdlePartition() throws Exception {
    // given
    NodeId follower = follower();
    cluster.stop(follower);
    deleteTree(cluster.dataDir(follower));

    // when
    cluster.start(follower);

    // then the follower catches up without any further append
    await("the follower to catch up", () -> highWatermarkOn(follower) == RECORDS);
  }

  /**
   * The follower has already acknowledged the lost entries, so the leader sends it only heartbeats
   * (RATIS-2523).
   */
  @Test
  void shouldFillAFollowerThatLostTheEndOfItsLogThoughNobodyAppends() throws Exception {
    // given
    NodeId follower = follower();
    cluster.kill(follower);
    loseLastEntries(follower, 3);

    // when
    cluster.start(follower);

    // then
    await("the follower to be level", () -> isLevel(follower));
  }

  /**
   * The former leader loses the most entries and starts first. If {@code lostByFollowers} is 1,
   * every replica loses a record.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void shouldRecoverTheLogOfTheMajorityAfterAllNodesCrash(int lostByFollowers) throws Exception {
    // given
    NodeId leader = leader();
    List<NodeId> followers = cluster.nodes().stream().filter(n -> !n.equals(leader)).toList();
    for (NodeId follower : followers) {
      cluster.kill(follower);
      loseLastEntries(follower, lostByFollowers);
    }
    cluster.kill(leader);
    loseLastEntries(leader, 10);

    // when
    cluster.start(leader);
    for (NodeId follower : followers) {
      cluster.start(follower);
    }

    // then
    long offset =
        cluster
            .connect("after", Map.of("request.deadline", "30s"))
            .open(TOPIC, 0)
            .append(new byte[1])
            .get()
            .offset();
    assertThat(offset).isBetween((long) RECORDS - lostByFollowers, (long) RECORDS);
    await("the former leader to catch up", () -> highWatermarkOn(leader) == offset + 1);
  }

  @Test
  void shouldClaimOnlyTheCommittedEntriesThatAPowerLossHasLeft() throws Exception {
    NodeId node = leader();
    cluster.kill(node);
    Path home = StoredGroups.home(cluster.dataDir(node), TOPIC);
    Path file = StoredGroups.commitFile(cluster.dataDir(node), TOPIC);
    assertThat(StoredGroups.committedIndex(home)).isGreaterThanOrEqualTo(RECORDS);

    loseLastEntries(node, 1);
    assertThat(StoredGroups.committedIndex(home))
        .isEqualTo(new StoredLog(home).lastEntry().orElseThrow().getIndex());
    Files.write(file, new byte[0]);
    assertThat(StoredGroups.committedIndex(home)).isNegative();

    cluster.start(node);
    await("the file to be written again", () -> file.toFile().length() > 0);
    await("the commits to be known again", () -> StoredGroups.committedIndex(home) >= RECORDS);
  }

  private void loseLastEntries(NodeId node, int count) throws IOException {
    SegmentFile newest = newestSegment(node);
    List<Integer> entries = entries(newest);
    int left = count == 0 ? endOfEntries(newest) : entries.get(entries.size() - count);
    Files.write(newest.path(), Arrays.copyOf(Files.readAllBytes(newest.path()), left));
  }

  @Test
  void shouldShowNoRecordThatOnlyTheLeaderHas() throws Exception {
    // given
    hangWritersOfFollowers();

    // when
    CompletableFuture<Appended> append = log.append(new byte[1]);
    await("the leader to have it", () -> describe().logEnd() >= RECORDS + 1);

    // then
    assertThat(log.highWatermark(Consistency.COMMITTED).get()).isEqualTo(RECORDS);
    assertThat(log.read(RECORDS, 1_000, Consistency.COMMITTED).get().records()).isEmpty();
    assertThatExceptionOfType(ExecutionException.class)
        .isThrownBy(() -> log.read(RECORDS + 1, 1_000, Consistency.COMMITTED).get())
        .withMessageContaining("readable range");
    assertThat(append).isNotDone();
  }

  /** Deduplication must not depend on Ratis's retry cache, whose entries expire (RATIS-1873). */
  @Test
  void shouldStoreOnceWhatWasLoggedAgainWhileNothingWasCommitted() throws Exception {
    // given a client that does not wait long for an answer
    hangWritersOfFollowers();
    Map<String, String> hasty =
        Map.of("raft.client.rpc.request.timeout", "300ms", "request.deadline", "60s");

    // when
    CompletableFuture<Appended> append =
        cluster.connect("hasty", hasty).open(TOPIC, 0).append(new byte[1]);
    await("the leader to have it twice", () -> describe().logEnd() >= RECORDS + 2);
    healed.countDown();

    // then
    assertThat(append.get().offset()).isEqualTo(RECORDS);
    assertThat(log.append(new byte[1]).get().offset()).isEqualTo(RECORDS + 1);
  }

  /**
   * Restarts the followers with log writers that block until {@link #healed} is released. The
   * followers still respond to requests.
   */
  private void hangWritersOfFollowers() throws Exception {
    NodeId leader = leader();
    List<NodeId> followers = cluster.nodes().stream().filter(n -> !n.equals(leader)).toList();
    CodeInjectionForTesting.put(
        "SegmentedRaftLogWorker.runWorker",
        (local, remote, arguments) ->
            followers.stream().anyMatch(hung -> local.toString().equals(hung.toString()))
                && hang());
    for (NodeId follower : followers) {
      cluster.kill(follower);
      cluster.start(follower);
      await(follower + " to answer", () -> highWatermarkOn(follower) >= 0);
    }
  }

  /**
   * Where to flip a bit in a closed segment: in the file header, or in the payload or checksum of
   * the last entry.
   */
  enum Flipped {
    HEADER,
    PAYLOAD,
    CHECKSUM
  }

  @ParameterizedTest
  @EnumSource
  void shouldRefuseAFlippedBitAnywhereInAClosedFileAndLeaveItAsItIs(Flipped flipped)
      throws Exception {
    // given
    NodeId follower = follower();
    cluster.kill(follower);
    SegmentFile closed = closeAndBeginAnother(newestSegment(follower));
    byte[] bytes = Files.readAllBytes(closed.path());
    int at =
        switch (flipped) {
          case HEADER -> 3;
          case PAYLOAD -> indexOf(bytes, "r19".getBytes(StandardCharsets.US_ASCII));
          case CHECKSUM -> bytes.length - 1;
        };
    bytes[at] ^= 1;
    Files.write(closed.path(), bytes);

    // when, then
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> cluster.start(follower))
        .matches(e -> e.kind() == StartException.Kind.STORAGE)
        .withMessageContaining(closed.path().toString())
        .withMessageNotContaining("\n");
    assertThat(Files.readAllBytes(closed.path())).isEqualTo(bytes);
  }

  @Test
  void shouldCutATornTailAndStart() throws Exception {
    // given a last entry that was only partly written
    NodeId follower = follower();
    cluster.kill(follower);
    SegmentFile newest = newestSegment(follower);
    byte[] written = Files.readAllBytes(newest.path());
    int end = endOfEntries(newest);
    byte[] torn = new byte[end + 40];
    System.arraycopy(written, 0, torn, 0, end);
    System.arraycopy(written, 8, torn, end, 20);
    Files.write(newest.path(), torn);

    // when
    cluster.start(follower);

    // then
    await("the follower to be level", () -> highWatermarkOn(follower) == RECORDS);
    append("after");
    await("the follower to follow", () -> highWatermarkOn(follower) == RECORDS + 1);
  }

  @Test
  void shouldStartWhenTheNewestSegmentWasJustCreated() throws Exception {
    for (int bytes : new int[] {0, 3, 8, 4_096}) {
      // given a newest segment that is empty, has a partial or complete header, or contains only
      // zeros
      NodeId follower = follower();
      cluster.kill(follower);
      SegmentFile newest = newestSegment(follower);
      long next = newest.firstIndex() + entries(newest).size();
      if (next > newest.firstIndex()) {
        close(newest);
      }
      byte[] content = new byte[bytes];
      System.arraycopy(HEADER, 0, content, 0, bytes <= HEADER.length ? bytes : 0);
      Files.write(newest.path().resolveSibling("log_inprogress_" + next), content);

      // when
      cluster.start(follower);

      // then
      await("the follower to be level", () -> isLevel(follower));
    }
  }

  @Test
  void shouldRefuseADamagedLogAndNameFileAndIndex() throws Exception {
    // given a flipped bit in the payload of a record that is followed by intact records
    NodeId follower = follower();
    cluster.kill(follower);
    SegmentFile newest = newestSegment(follower);
    byte[] bytes = Files.readAllBytes(newest.path());
    int at = indexOf(bytes, "r7".getBytes(StandardCharsets.US_ASCII));
    bytes[at] ^= 1;
    Files.write(newest.path(), bytes);

    // when, then
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> cluster.start(follower))
        .matches(e -> e.kind() == StartException.Kind.STORAGE)
        .withMessageContaining(newest.path().toString())
        .withMessageContaining("at index ")
        .withMessageNotContaining("\n");
    append("the others go on");
  }

  @Test
  void shouldRefuseADamagedLengthInTheNewestFileAndLeaveItAsItIs() throws Exception {
    // given an entry whose length points beyond the written data, followed by intact entries
    NodeId follower = follower();
    cluster.kill(follower);
    SegmentFile newest = newestSegment(follower);

    // when, then
    requireRefusalOfADamagedLength(follower, newest);
    append("the others go on");
  }

  @Test
  void shouldRefuseADamagedLengthInAClosedFileAndLeaveItAsItIs() throws Exception {
    // given a damaged length in the last segment that has entries, where Ratis would truncate
    // everything after the damage
    NodeId follower = follower();
    cluster.kill(follower);
    SegmentFile closed = closeAndBeginAnother(newestSegment(follower));

    // when, then
    requireRefusalOfADamagedLength(follower, closed);
  }

  private void requireRefusalOfADamagedLength(NodeId node, SegmentFile file) throws Exception {
    // given
    List<Integer> entries = entries(file);
    int damaged = entries.size() - 3;
    int position = entries.get(damaged);
    byte[] bytes = Files.readAllBytes(file.path());
    int at = position;
    while (bytes[at] < 0) {
      at++;
    }
    bytes[at] ^= (byte) 0x80; // Makes the varint length continue into the entry.
    Files.write(file.path(), bytes);

    // when, then
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> cluster.start(node))
        .matches(e -> e.kind() == StartException.Kind.STORAGE)
        .withMessageContaining(file.path().toString())
        .withMessageContaining("at index " + (file.firstIndex() + damaged) + ":")
        .withMessageContaining("at byte " + position + " ")
        .withMessageNotContaining("\n");
    assertThat(Files.readAllBytes(file.path())).isEqualTo(bytes);
  }

  @Test
  void shouldRefuseADamagedLastRecord() throws Exception {
    // given
    NodeId follower = follower();
    cluster.kill(follower);
    SegmentFile newest = newestSegment(follower);
    byte[] bytes = Files.readAllBytes(newest.path());
    bytes[endOfEntries(newest) - 6] ^= 1;
    Files.write(newest.path(), bytes);

    // when, then
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> cluster.start(follower))
        .withMessageContaining(newest.path().toString());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void shouldRefuseAVoteFileThatWasNotWrittenToItsEnd(int missing) throws Exception {
    // given
    NodeId follower = follower();
    cluster.kill(follower);
    Path meta = newestSegment(follower).path().resolveSibling("raft-meta");
    byte[] whole = Files.readAllBytes(meta);
    Files.write(meta, Arrays.copyOf(whole, missing == 0 ? 0 : whole.length - missing));

    // when, then
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> cluster.start(follower))
        .withMessageContaining("raft-meta");
  }

  @Test
  void shouldRefuseToStartWithoutTheDirectoryOfAGroup() throws Exception {
    // given
    NodeId follower = follower();
    cluster.kill(follower);
    Path group = newestSegment(follower).path().resolve("../..").normalize();
    deleteTree(group);

    // when, then
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> cluster.start(follower))
        .withMessageContaining(group.toString())
        .withMessageContaining("missing");
  }

  @Test
  void shouldRefuseToStartWithoutTheNewestFileOfALog() throws Exception {
    // given a segment file whose existence the node has recorded
    NodeId follower = follower();
    await("the note", () -> isNewestSegmentNoted(follower));
    SegmentFile newest = newestSegment(follower);
    cluster.kill(follower);
    Files.delete(newest.path());

    // when, then
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> cluster.start(follower))
        .matches(e -> e.kind() == StartException.Kind.STORAGE)
        .withMessageContaining(newest.path().toString())
        .withMessageContaining("missing")
        .withMessageNotContaining("\n");
  }

  @Test
  void shouldStartASecondTimeAfterAPowerLossHasEmptiedTheNewestFile() throws Exception {
    // given
    NodeId follower = follower();
    await("the note", () -> isNewestSegmentNoted(follower));
    SegmentFile newest = newestSegment(follower);
    cluster.nodes().forEach(cluster::kill);
    Files.write(newest.path(), new byte[0]);

    // when the node starts and stops again before it has contacted a leader
    cluster.start(follower);
    cluster.stop(follower);

    // then
    for (NodeId node : cluster.nodes()) {
      cluster.start(node);
    }
    await("the follower to be level", () -> isLevel(follower));
  }

  @Test
  void shouldRefuseToStartWithoutAClosedFileOfALog() throws Exception {
    // given a log of several files
    NodeId follower = follower();
    cluster.kill(follower);
    SegmentFile newest = newestSegment(follower);
    split(newest);
    Path group = newest.path().resolve("../..").normalize();
    List<SegmentFile> files = SegmentFile.of(group);
    assertThat(files).hasSizeGreaterThanOrEqualTo(3);

    for (SegmentFile gone : files.subList(0, files.size() - 1)) {
      byte[] content = Files.readAllBytes(gone.path());
      Files.delete(gone.path());

      // when, then
      assertThatExceptionOfType(StartException.class)
          .isThrownBy(() -> cluster.start(follower))
          .matches(e -> e.kind() == StartException.Kind.STORAGE)
          .withMessageContaining(group.toString())
          .withMessageContaining(
              "no file holds the entries " + gone.firstIndex() + " to " + gone.lastIndex().get())
          .withMessageNotContaining("\n");
      Files.write(gone.path(), content);
    }

    // and the node starts once all files are present
    cluster.start(follower);
    await("the follower to be level", () -> highWatermarkOn(follower) == RECORDS);
  }

  /**
   * Two of three nodes have a record, and one of those two is emptied. The emptied node must not
   * vote for the third node, which lacks the record. The emptied node receives the log again once
   * the intact node is back.
   */
  @Test
  @Tag(ELECTION)
  void shouldNotVoteWithAnEmptiedDirectoryAsIfItWasWhole() throws Exception {
    // given
    NodeId leader = leader();
    NodeId emptied = follower();
    NodeId behind =
        cluster.nodes().stream()
            .filter(node -> !node.equals(leader) && !node.equals(emptied))
            .findFirst()
            .orElseThrow();
    cluster.kill(behind);
    append("held by two");
    cluster.stop(emptied);
    cluster.kill(leader);
    deleteTree(cluster.dataDir(emptied));

    // when the emptied node and the lagging node form a majority
    cluster.start(emptied);
    cluster.start(behind);
    LogClient hasty = cluster.connect("hasty", Map.of("request.deadline", "3s"));
    assertThatExceptionOfType(ExecutionException.class)
        .isThrownBy(() -> hasty.open(TOPIC, 0).append(new byte[1]).get())
        .withCauseInstanceOf(NotCommittedException.class);

    // then no node leads without the record, and the emptied node receives it
    cluster.start(leader);
    await("the emptied to be filled", () -> highWatermarkOn(emptied) == RECORDS + 1);
    await("all to be voters again", () -> describe().inSync().size() == 3);
    append("after all");
    assertThat(describe().highWatermark()).isEqualTo(RECORDS + 2);
  }

  @Test
  @Tag(ELECTION)
  void shouldHandOverWhenTheDiskOfTheLeaderHangs() throws Exception {
    // given a node whose log writers hang as soon as they start
    NodeId hung = leader();
    hangLogWritersOf(hung);
    cluster.kill(hung);
    cluster.start(hung);
    await("a leader", () -> describe().leader().isPresent());

    // when a record is appended, which forces a leader change if the hung node leads
    Appended appended = log.append("past the hung disk".getBytes(StandardCharsets.UTF_8)).get();

    // then
    assertThat(appended.offset()).isEqualTo(RECORDS);
    assertThat(leader()).isNotEqualTo(hung);

    // and once its disk recovers, it counts towards a majority again without a restart
    healed.countDown();
    cluster.kill(leader());
    assertThat(log.append(new byte[1]).get().offset()).isEqualTo(RECORDS + 1);
  }

  /**
   * This case is special because Ratis refuses a leadership transfer from a leader that has
   * committed nothing in its term.
   */
  @Test
  @Tag(ELECTION)
  void shouldReplaceALeaderWhoseDiskHangsBeforeItsFirstCommit() throws Exception {
    // given a node that has a hung disk but wins the election, because the only other running node
    // lacks a record
    NodeId hung = leader();
    List<NodeId> others = cluster.nodes().stream().filter(node -> !node.equals(hung)).toList();
    NodeId behind = others.get(0);
    NodeId absent = others.get(1);
    cluster.kill(behind);
    append("held by two");
    cluster.kill(absent);
    cluster.kill(hung);
    hangLogWritersOf(hung);
    cluster.start(hung);
    cluster.start(behind);
    await("the hung node to lead and send the record", () -> logEndOn(behind) == RECORDS + 1);

    // when the healthy nodes become a majority
    cluster.start(absent);

    // then
    assertThat(leader()).isIn(others);
    assertThat(log.append(new byte[1]).get().offset()).isEqualTo(RECORDS + 1);
  }

  /** Blocks every log writer that the node starts from now on. */
  private void hangLogWritersOf(NodeId node) {
    CodeInjectionForTesting.put(
        "SegmentedRaftLogWorker.runWorker",
        (local, remote, arguments) -> local.toString().equals(node.toString()) && hang());
  }

  /** Blocks until {@link #healed} is released, or for at most a minute. */
  private boolean hang() {
    try {
      healed.await(60, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return true;
  }

  private void append(String text) throws Exception {
    log.append(text.getBytes(StandardCharsets.UTF_8)).get();
  }

  private TopicDescription.Partition describe() {
    return client.describe(TOPIC).join().partitions().get(0);
  }

  private NodeId leader() {
    return Waits.awaitLeader(client, TOPIC);
  }

  private NodeId follower() {
    NodeId leader = leader();
    return cluster.nodes().stream().filter(n -> !n.equals(leader)).findFirst().orElseThrow();
  }

  private long highWatermarkOn(NodeId node) {
    return offsetOn(node, TopicDescription.ReplicaState::highWatermark);
  }

  private long logEndOn(NodeId node) {
    return offsetOn(node, TopicDescription.ReplicaState::logEnd);
  }

  private long offsetOn(NodeId node, ToLongFunction<TopicDescription.ReplicaState> offset) {
    return describe().replicaStates().stream()
        .filter(state -> state.node().equals(node))
        .mapToLong(offset)
        .findFirst()
        .orElse(-1);
  }

  /**
   * Whether a node has all records, both applied and on disk. A follower may apply records before
   * it has written them.
   */
  private boolean isLevel(NodeId node) {
    try {
      return highWatermarkOn(node) == RECORDS && findNewestSegment(node).isPresent();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private SegmentFile newestSegment(NodeId node) throws IOException {
    return findNewestSegment(node)
        .orElseThrow(() -> new IllegalStateException(node + " does not hold the records"));
  }

  private boolean isNewestSegmentNoted(NodeId node) {
    try {
      SegmentFile newest = newestSegment(node);
      String group = newest.path().resolve("../..").normalize().getFileName().toString();
      Path mark = cluster.dataDir(node).resolve("marks").resolve(group);
      return Files.exists(mark)
          && Long.parseLong(Files.readAllLines(mark).get(1)) == newest.firstIndex();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the newest segment of the group that holds the records. Each new term starts a new
   * segment.
   */
  private Optional<SegmentFile> findNewestSegment(NodeId node) throws IOException {
    try (Stream<Path> groups = Files.list(cluster.dataDir(node).resolve("groups"))) {
      for (Path group : groups.toList()) {
        List<SegmentFile> files = SegmentFile.of(group);
        if (files.isEmpty()) {
          continue;
        }
        for (SegmentFile file : files) {
          if (indexOf(Files.readAllBytes(file.path()), new byte[] {'r', '1', '9'}) >= 0) {
            return Optional.of(files.get(files.size() - 1));
          }
        }
      }
    }
    return Optional.empty();
  }

  private static int endOfEntries(SegmentFile file) throws IOException {
    SegmentScanner scanner = SegmentScanner.open(file);
    for (Optional<LogEntryProto> e = scanner.next(); e.isPresent(); e = scanner.next()) {
      // Skip to the end of the entries.
    }
    return Math.toIntExact(scanner.position());
  }

  /** Returns the byte position of each entry in a segment file. */
  private static List<Integer> entries(SegmentFile file) throws IOException {
    SegmentScanner scanner = SegmentScanner.open(file);
    List<Integer> entries = new ArrayList<>();
    long position = scanner.position();
    while (scanner.next().isPresent()) {
      entries.add(Math.toIntExact(position));
      position = scanner.position();
    }
    return entries;
  }

  /**
   * Closes the newest segment and starts a new one, as Ratis does when a segment is full. Returns
   * the closed segment.
   */
  private static SegmentFile closeAndBeginAnother(SegmentFile newest) throws IOException {
    long next = newest.firstIndex() + entries(newest).size();
    SegmentFile closed = close(newest);
    Files.write(newest.path().resolveSibling("log_inprogress_" + next), HEADER);
    return closed;
  }

  /**
   * Renames an open segment and removes its trailing zeros, as Ratis does when it closes a segment.
   */
  private static SegmentFile close(SegmentFile open) throws IOException {
    if (open.lastIndex().isPresent()) {
      return open; // Ratis has already closed it, and has not started a new segment.
    }
    long last = open.firstIndex() + entries(open).size() - 1;
    Path path = open.path().resolveSibling("log_" + open.firstIndex() + "-" + last);
    byte[] bytes = Files.readAllBytes(open.path());
    Files.write(path, Arrays.copyOf(bytes, endOfEntries(open)));
    Files.delete(open.path());
    return new SegmentFile(path, open.firstIndex(), Optional.of(last));
  }

  /** Splits a segment into three files, as if the segment size were smaller. */
  private static void split(SegmentFile open) throws IOException {
    List<Integer> entries = entries(open);
    int third = entries.size() / 3;
    long first = open.firstIndex();
    long second = first + third;
    long last = second + third;
    Path path = open.path();
    writePart(path, "log_" + first + "-" + (second - 1), entries.get(0), entries.get(third));
    writePart(path, "log_" + second + "-" + (last - 1), entries.get(third), entries.get(2 * third));
    writePart(path, "log_inprogress_" + last, entries.get(2 * third), endOfEntries(open));
    Files.delete(path);
  }

  private static void writePart(Path whole, String name, int from, int to) throws IOException {
    byte[] bytes = Files.readAllBytes(whole);
    byte[] part = Arrays.copyOf(HEADER, HEADER.length + to - from);
    System.arraycopy(bytes, from, part, HEADER.length, to - from);
    Files.write(whole.resolveSibling(name), part);
  }

  private static int indexOf(byte[] bytes, byte[] wanted) {
    for (int i = 0; i + wanted.length <= bytes.length; i++) {
      if (Arrays.equals(bytes, i, i + wanted.length, wanted, 0, wanted.length)) {
        return i;
      }
    }
    return -1;
  }
}
