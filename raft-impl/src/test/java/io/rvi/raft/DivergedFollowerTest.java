package io.rvi.raft;

import static io.rvi.raft.ScriptedGroup.entries;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a leader finds the last entry that it shares with a follower whose log has diverged.
 */
@Tag("slow")
final class DivergedFollowerTest {
  private static final String ON_APPEND = "RaftServerImpl.appendEntries";
  private static final long LOG_END = 1_000;

  private ScriptedGroup group;
  private RaftServer.Division follower;

  @BeforeEach
  void startFollower(@TempDir Path root) throws Exception {
    group = new ScriptedGroup(root);
    follower = group.start(1, 1, 2, 3);
    assertThat(group.send(1, entries(1, 0, 0, LOG_END)).get()).isEqualTo(LOG_END - 1);
  }

  @AfterEach
  void closeGroup() throws IOException {
    CodeInjectionForTesting.remove(ON_APPEND);
    group.close();
  }

  /**
   * The leader must replace the entries in only a few batches, because each batch can take seconds
   * on a slow link, and the group has no quorum until the last one has arrived.
   */
  @Test
  void shouldReplaceHundredsOfEntriesInAFewBatches() throws Exception {
    group.start(2, 1, 2, 3);
    assertThat(group.send(2, entries(1, 0, 0, 700)).get()).isEqualTo(699);
    assertThat(group.send(2, entries(2, 1, 700, LOG_END + 5)).get()).isEqualTo(LOG_END + 4);
    AtomicInteger batches = new AtomicInteger();
    CodeInjectionForTesting.put(
        ON_APPEND,
        (local, remote, arguments) -> {
          if (((AppendEntriesRequestProto) arguments[1]).getEntriesCount() > 0) {
            batches.incrementAndGet();
          }
          return true;
        });

    group.elect(2);

    assertThat(follower.getRaftLog().getTermIndex(699)).isEqualTo(TermIndex.valueOf(1, 699));
    assertThat(follower.getRaftLog().getTermIndex(700)).isEqualTo(TermIndex.valueOf(2, 700));
    assertThat(batches.get()).isBetween(1, 40);
  }

  @Test
  void shouldGoBackTwiceAsFarAfterEachConflict() throws Exception {
    assertThat(requestedIndex(entries(2, 2, 1_000, 1_001))).isEqualTo(999);
    assertThat(requestedIndex(entries(2, 2, 999, 1_001))).isEqualTo(997);
    assertThat(requestedIndex(entries(2, 2, 997, 1_001))).isEqualTo(993);
    assertThat(requestedIndex(entries(2, 2, 2, 1_001))).isZero();
  }

  @Test
  void shouldNotLetALateHeartbeatOrBatchRestartTheSearch() throws Exception {
    searchBackTo993();

    assertThat(requestedIndex(entries(2, 2, 1_005, 1_005))).isEqualTo(993);
    assertThat(requestedIndex(entries(2, 2, 1_000, 1_001))).isEqualTo(993);
  }

  @Test
  void shouldNotGoBackFurtherBecauseItsLogIsLongerThanTheLeaders() throws Exception {
    assertThat(requestedIndex(entries(3, 2, 501, 502))).isEqualTo(500);
  }

  @Test
  void shouldNotAskAgainForEntriesThatItHasAcknowledged() throws Exception {
    searchBackTo993();
    assertThat(group.send(1, entries(1, 1, 993, 995).setLeaderTerm(2)).get()).isEqualTo(994);

    assertThat(requestedIndex(entries(2, 2, 1_005, 1_005))).isEqualTo(995);
  }

  @Test
  void shouldNotAskForCommittedEntries() throws Exception {
    group.send(1, entries(1, 1, LOG_END, LOG_END).setLeaderCommit(994)).get();

    assertThat(requestedIndex(entries(2, 2, 1_000, 1_001))).isEqualTo(999);
    assertThat(requestedIndex(entries(2, 2, 997, 1_001))).isEqualTo(995);
  }

  @Test
  void shouldForgetAConflictOnceItsEntryIsReplaced() throws Exception {
    searchBackTo993();
    assertThat(group.send(1, entries(2, 1, 993, 1_001)).get()).isEqualTo(1_000);

    assertThat(requestedIndex(entries(2, 2, 1_005, 1_005))).isEqualTo(1_001);
  }

  @Test
  void shouldForgetAConflictWithAnEarlierLeader() throws Exception {
    searchBackTo993();

    assertThat(requestedIndex(entries(3, 3, 1_005, 1_005))).isEqualTo(LOG_END);
  }

  private void searchBackTo993() throws Exception {
    assertThat(requestedIndex(entries(2, 2, 1_000, 1_001))).isEqualTo(999);
    assertThat(requestedIndex(entries(2, 2, 997, 1_001))).isEqualTo(993);
  }

  /**
   * Sends a request that the follower must refuse, and returns the index from which the follower
   * asks to continue.
   */
  private long requestedIndex(AppendEntriesRequestProto.Builder request) throws Exception {
    AppendEntriesReplyProto reply = group.exchange(1, request).get();
    assertThat(reply.getResult()).isEqualTo(AppendResult.INCONSISTENCY);
    return reply.getNextIndex();
  }
}
