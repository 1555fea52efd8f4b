package io.rvi.raft;

import static io.rvi.raft.ScriptedGroup.entries;
import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what a real follower stores and acknowledges when its append thread or its disk is delayed.
 */
@Tag("slow")
final class FollowerAppendTest {
  private static final String ON_APPEND = "RaftServerImpl.appendEntries";
  private static final String COMPOSE = "raft.server.log.append-entries.compose.enabled";

  /**
   * The end index of a batch that is long enough to be handled on a thread pool. A shorter batch is
   * handled on the network thread, so a test that stalled it would block all other messages.
   */
  private static final int POOLED_END = 30;

  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final Disk disk = new Disk();
  private ScriptedGroup group;

  @BeforeEach
  void createGroup(@TempDir Path root) throws IOException {
    group = new ScriptedGroup(root);
  }

  @AfterEach
  void closeGroup() throws IOException {
    CodeInjectionForTesting.remove(ON_APPEND);
    released.complete(null);
    disk.truncation.complete(null);
    group.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotLetAStalledAppendTruncateACommittedEntry(boolean compose) throws Exception {
    group.set(COMPOSE, compose);
    RaftServer.Division follower = followerWith(1);
    CompletableFuture<Long> stale = stallAfterTermCheck(follower, entries(1, 1, 1, POOLED_END));

    var committed = entries(2, 1, 1, 2).setLeaderCommit(1);
    boolean mustRetry = group.send(1, committed).get() < 0;
    released.complete(null);
    stale.get();
    if (mustRetry) {
      assertThat(group.send(1, committed).get()).isEqualTo(1);
    }

    assertThat(follower.getRaftLog().getLastCommittedIndex()).isEqualTo(1);
    assertThat(follower.getRaftLog().getTermIndex(1).getTerm()).isEqualTo(2);
  }

  @Test
  void shouldNotVoteOnALogThatAStalledAppendWillChange() throws Exception {
    CompletableFuture<Long> stalled =
        stallAfterTermCheck(followerWith(1), entries(1, 1, 1, POOLED_END));

    assertThatExceptionOfType(IOException.class).isThrownBy(() -> group.requestVote(2, 1));

    released.complete(null);
    assertThat(stalled.get()).isEqualTo(POOLED_END - 1);
    assertThat(group.requestVote(2, 1).getServerReply().getSuccess()).isFalse();
  }

  @Test
  void shouldNotAcknowledgeTheFirstOfTwoBatchesAfterATruncationUnflushed() throws Exception {
    RaftLog log = followerWith(10).getRaftLog();
    disk.truncation = new CompletableFuture<>();
    disk.flush = released;

    CompletableFuture<Long> first = group.send(1, entries(2, 1, 5, 7));
    await("the first batch", () -> log.getNextIndex() == 7);
    CompletableFuture<Long> second = group.send(1, entries(2, 2, 7, 9));
    await("the second batch", () -> log.getNextIndex() == 9);
    disk.truncation.complete(null);

    assertThat(first.get()).isEqualTo(-1);
    assertThat(log.getFlushIndex()).isEqualTo(4);
    released.complete(null);
    assertThat(second.get()).isEqualTo(8);
  }

  /**
   * A batch that starts at index 5 truncates the log, which leaves the flush index stale. A batch
   * that starts at index 10 truncates nothing.
   */
  @ParameterizedTest
  @ValueSource(ints = {5, 10})
  void shouldNotAcknowledgeUnflushedEntriesOnAResendOrAHeartbeat(int first) throws Exception {
    RaftLog log = followerWith(10).getRaftLog();
    disk.truncation = released;
    disk.flush = released;
    long end = first + 2L;
    CompletableFuture<Long> original = group.send(1, entries(2, 1, first, end));
    await("the batch", () -> log.getNextIndex() == end);

    assertThat(group.send(1, entries(2, 1, first, end)).get()).isEqualTo(-1);
    assertThat(group.send(1, entries(2, 2, end, end)).get()).isEqualTo(-1);

    released.complete(null);
    assertThat(original.get()).isEqualTo(end - 1);
  }

  @Test
  void shouldRepeatAnAcknowledgementOnlyForAHeartbeatThatMatchesTheLog() throws Exception {
    followerWith(3);

    assertThat(group.send(1, entries(1, 1, 3, 3)).get()).isEqualTo(2);
    assertThat(group.send(1, entries(2, 2, 3, 3)).get()).isEqualTo(-1);
  }

  /** A new leader sends the first entries, which the follower has, or a heartbeat if none match. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void shouldNotCommitTheEntryAfterARequestWithoutAPreviousEntry(int matching) throws Exception {
    RaftLog log = followerWith(matching + 1L).getRaftLog();

    var request = entries(1, 0, 0, matching).setLeaderTerm(2).setLeaderCommit(matching);
    assertThat(group.exchange(1, request).get().getServerReply().getSuccess()).isTrue();

    assertThat(log.getLastCommittedIndex()).isEqualTo(matching - 1L);
    assertThat(group.send(1, entries(2, 1, matching, matching + 1L)).get()).isEqualTo(matching);
    assertThat(log.getTermIndex(matching).getTerm()).isEqualTo(2);
  }

  @Test
  void shouldKeepALaterConfigurationWhenEarlierEntriesAreResent() throws Exception {
    RaftServer.Division follower = followerWith(5);
    assertThat(group.send(1, endingWithVoters(entries(1, 1, 5, 6), 1, 3, 4)).get()).isEqualTo(5);

    AppendEntriesReplyProto reply = group.exchange(1, entries(1, 1, 1, 3).setLeaderCommit(5)).get();

    assertThat(follower.getRaftConf().getCurrentPeers())
        .containsExactlyInAnyOrderElementsOf(group.peers(1, 3, 4));
    assertThat(reply.getServerReply().getSuccess()).isTrue();
    assertThat(reply.getIsHearbeat()).isFalse();
    assertThat(reply.getMatchIndex()).isEqualTo(2);
    assertThat(follower.getRaftLog().getLastCommittedIndex()).isEqualTo(2);

    assertThat(group.send(1, entries(2, 1, 3, 4)).get()).isEqualTo(3);
    assertThat(follower.getRaftConf().getCurrentPeers())
        .as("the voters after a new leader has truncated the change")
        .containsExactlyInAnyOrderElementsOf(group.peers(1, 2, 3));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepAQueuedConfigurationWhenEarlierEntriesAreResent(boolean compose) throws Exception {
    group.set(COMPOSE, compose);
    RaftServer.Division follower = followerWith(4);
    disk.flush = released;
    var unused = group.send(1, entries(1, 1, 4, 5));
    await("the first batch", () -> follower.getRaftLog().getNextIndex() == 5);
    unused = group.send(1, endingWithVoters(entries(1, 1, 5, 8), 1, 3, 4));
    await("the voter change", () -> follower.getRaftConf().getLogEntryIndex() == 7);

    assertThat(group.send(1, entries(1, 1, 5, 7)).get()).isEqualTo(-1);
    released.complete(null);

    await("the queued batch", () -> follower.getRaftLog().getFlushIndex() == 7);
    assertThat(follower.getRaftConf().getCurrentPeers())
        .containsExactlyInAnyOrderElementsOf(group.peers(1, 3, 4));
  }

  private AppendEntriesRequestProto.Builder endingWithVoters(
      AppendEntriesRequestProto.Builder request, int... voters) {
    request
        .getEntriesBuilder(request.getEntriesCount() - 1)
        .getConfigurationEntryBuilder()
        .addAllPeers(ProtoUtils.toRaftPeerProtos(group.peers(voters)));
    return request;
  }

  private RaftServer.Division followerWith(long count) throws Exception {
    RaftServer.Division follower = group.start(1, disk, 1, 2, 3);
    assertThat(group.send(1, entries(1, 0, 0, count)).get()).isEqualTo(count - 1);
    return follower;
  }

  private CompletableFuture<Long> stallAfterTermCheck(
      RaftServer.Division follower, AppendEntriesRequestProto.Builder request) throws Exception {
    StallingEntries stalling = new StallingEntries(follower, request.build().getEntriesList());
    Field field = AppendEntriesRequestProto.class.getDeclaredField("entries_");
    field.setAccessible(true);
    CodeInjectionForTesting.put(
        ON_APPEND,
        (local, remote, arguments) -> {
          CodeInjectionForTesting.remove(ON_APPEND);
          try {
            field.set(arguments[1], stalling);
            return true;
          } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
          }
        });
    CompletableFuture<Long> reply = group.send(1, request);
    await("the append to stall", () -> stalling.stalled);
    return reply;
  }

  /**
   * A list of entries that stalls an append just after its term check, a point where Ratis has no
   * test hook. Ratis checks the term under a lock, and the list blocks when Ratis accesses it after
   * releasing that lock.
   */
  private final class StallingEntries extends AbstractList<LogEntryProto> {
    private final Object lock;
    private final List<LogEntryProto> entries;
    private volatile boolean checked;
    private volatile boolean stalled;

    StallingEntries(Object lock, List<LogEntryProto> entries) {
      this.lock = lock;
      this.entries = entries;
    }

    @Override
    public LogEntryProto get(int index) {
      return entries.get(index);
    }

    @Override
    public int size() {
      if (Thread.holdsLock(lock)) {
        checked = true;
      } else if (checked) {
        stalled = true;
        released.join();
      }
      return entries.size();
    }
  }
}
