package io.rvi.raft;

import static io.rvi.raft.ScriptedGroup.entries;
import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.fence.SnapshotMessages;
import io.rvi.raft.machine.PartitionMachine;
import io.rvi.raft.ratis.DiscardedEntries;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.Snapshot;
import io.rvi.raft.storage.SnapshotStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a real follower installs a snapshot. The follower has the entries 0 to 9 of term 1,
 * which are committed up to index 2.
 */
@Tag("slow")
final class SnapshotInstallTest {
  private final CompletableFuture<Throwable> logFailure = new CompletableFuture<>();
  private ScriptedGroup group;
  private RaftServer.Division follower;

  @BeforeEach
  void fillFollower(@TempDir Path root) throws IOException {
    group = new ScriptedGroup(root);
    group.set("raft.server.rpc.request.timeout", "20s");
    follower = group.start(1, new PartitionMachine(new FollowerHost(logFailure)), 1, 2, 3);
    assertThat(group.send(1, entries(1, 0, 0, 10).setLeaderCommit(2)).join()).isEqualTo(9);
    await("the commit to be applied", () -> follower.getInfo().getLastAppliedIndex() == 2);
  }

  @AfterEach
  void stopFollower() throws IOException {
    group.close();
  }

  @Test
  void shouldReplaceAShorterLogAndAdoptTheVotersOfTheSnapshot() throws IOException {
    assertThat(install(2, snapshot(20, 15))).contains(InstallSnapshotResult.SUCCESS);

    assertThat(follower.getRaftConf().getCurrentPeers()).hasSameElementsAs(group.peers(1, 3, 4));
    assertContinuesAfter(20);
  }

  @Test
  void shouldVoteAsIfItStillHadTheDeletedEntries() throws IOException {
    assertThat(install(1, snapshot(20, 21))).contains(InstallSnapshotResult.SUCCESS);

    assertThat(group.requestVote(3, 1).getServerReply().getSuccess()).isFalse();
  }

  @Test
  void shouldDiscardALongerLogThatConflicts() throws IOException {
    assertThat(install(2, snapshot(7, 5))).contains(InstallSnapshotResult.SUCCESS);

    assertContinuesAfter(7);
  }

  @Test
  void shouldHoldNoPayloadsOfUnappliedTruncatedOrReplacedEntries() {
    var tail = entries(1, 1, 10, 14);
    for (LogEntryProto.Builder entry : tail.getEntriesBuilderList()) {
      entry.getStateMachineLogEntryBuilder().setClientId(ClientId.emptyClientId().toByteString());
    }
    assertThat(group.send(1, tail).join()).isEqualTo(13);
    assertThat(DiscardedEntries.contexts(follower)).isEmpty();

    assertThat(install(2, snapshot(12, 11))).contains(InstallSnapshotResult.SUCCESS);

    assertThat(DiscardedEntries.contexts(follower)).isEmpty();
  }

  @Test
  void shouldKeepALogThatContainsTheSnapshot() throws IOException {
    assertThat(install(2, snapshot(7, 8))).contains(InstallSnapshotResult.ALREADY_INSTALLED);

    assertUnchanged();
    assertThat(group.send(1, entries(2, 1, 10, 11)).join()).isEqualTo(10);
  }

  @Test
  void shouldSendALeaderThatIsBehindItsSnapshotForward() {
    assertThat(install(2, snapshot(20, 15))).contains(InstallSnapshotResult.SUCCESS);

    assertThat(install(2, snapshot(16, 15))).contains(InstallSnapshotResult.ALREADY_INSTALLED);
    AppendEntriesReplyProto reply = group.exchange(1, entries(2, 2, 17, 17)).join();

    assertThat(reply.getResult()).isEqualTo(AppendEntriesReplyProto.AppendResult.INCONSISTENCY);
    assertThat(reply.getNextIndex()).isEqualTo(21);
  }

  @Test
  void shouldRefuseADeposedLeaderAContradictionAndDamage() throws IOException {
    assertThat(group.send(1, entries(3, 1, 10, 10)).join()).isEqualTo(9);
    InstallSnapshotRequestProto.Builder damaged = request(3, snapshot(20, 15)).toBuilder();
    damaged.getSnapshotChunkBuilder().getFileChunksBuilder(0).setData(ByteString.copyFromUtf8("x"));

    assertThat(install(2, snapshot(20, 5))).contains(InstallSnapshotResult.NOT_LEADER);
    assertThat(install(3, snapshot(20, 2))).isEmpty();
    assertThat(group.install(1, damaged.build())).isEmpty();

    assertUnchanged();
    assertThat(logFailure).isNotDone();
  }

  @Test
  void shouldKeepItsLogAndReportTheFailureIfItCannotStoreTheSnapshot() throws IOException {
    Files.createDirectory(SnapshotStore.fileIn(home()).resolveSibling("snapshot-1.new"));

    assertThat(install(2, snapshot(20, 15))).isEmpty();

    assertUnchanged();
    assertThat(logFailure.join()).hasMessageContaining("snapshot-1.new");
  }

  private void assertContinuesAfter(long index) throws IOException {
    assertThat(SnapshotStore.read(home()).orElseThrow().index()).isEqualTo(index);
    long last = index + 3;
    assertThat(group.send(1, entries(2, 2, index + 1, last + 1).setLeaderCommit(last)).join())
        .isEqualTo(last);
    await("the entries to be applied", () -> follower.getInfo().getLastAppliedIndex() == last);
    assertThat(SegmentFile.of(home()).stream().map(SegmentFile::firstIndex))
        .containsExactly(index + 1);
  }

  private void assertUnchanged() throws IOException {
    assertThat(SnapshotStore.read(home())).isEmpty();
    assertThat(follower.getRaftLog().getStartIndex()).isZero();
    assertThat(follower.getRaftLog().getLastEntryTermIndex()).isEqualTo(TermIndex.valueOf(1, 9));
    assertThat(follower.getRaftConf().getCurrentPeers()).hasSameElementsAs(group.peers(1, 2, 3));
  }

  /** Creates a snapshot of a log in which term 2 starts at index {@code secondTerm}. */
  private Snapshot snapshot(long index, long secondTerm) {
    List<TermIndex> terms =
        secondTerm > index
            ? List.of(TermIndex.valueOf(1, 0))
            : List.of(TermIndex.valueOf(1, 0), TermIndex.valueOf(2, secondTerm));
    TermIndex newest = terms.get(terms.size() - 1);
    LogEntryProto.Builder voters =
        LogEntryProto.newBuilder().setTerm(newest.getTerm()).setIndex(newest.getIndex());
    voters
        .getConfigurationEntryBuilder()
        .addAllPeers(ProtoUtils.toRaftPeerProtos(group.peers(1, 3, 4)));
    return new Snapshot(
        TermIndex.valueOf(newest.getTerm(), index), 100, voters.build(), terms, List.of(), 0);
  }

  private Optional<InstallSnapshotResult> install(long term, Snapshot snapshot) {
    return group.install(1, request(term, snapshot));
  }

  private InstallSnapshotRequestProto request(long term, Snapshot snapshot) {
    return SnapshotMessages.request(follower, term, follower.getId(), snapshot);
  }

  private Path home() {
    return follower.getRaftStorage().getStorageDir().getRoot().toPath();
  }
}
