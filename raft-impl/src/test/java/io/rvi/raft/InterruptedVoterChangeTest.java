package io.rvi.raft;

import static io.rvi.raft.ScriptedGroup.configuration;
import static io.rvi.raft.ScriptedGroup.entries;
import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests real Ratis servers in the states that a failure during a voter change leaves behind. */
@Tag("slow")
final class InterruptedVoterChangeTest {

  private ScriptedGroup group;

  @BeforeEach
  void createGroup(@TempDir Path root) throws IOException {
    group = new ScriptedGroup(root);
  }

  @AfterEach
  void closeGroup() throws IOException {
    SentRequests.release();
    group.close();
  }

  @Test
  void shouldAddANodeAgainWhoseRemovalSpannedAnElection() throws Exception {
    RaftServer.Division leader = electDuringRemovalOfNode3();
    group.start(3, 1, 2);

    assertThat(group.configure(1, 1, 2, 3)).isTrue();
    assertThat(leader.getRaftConf().getCurrentPeers()).hasSize(3);
  }

  @Test
  void shouldNotShutDownAReplicaThatMissedItsRemoval() throws Exception {
    electDuringRemovalOfNode3();

    RequestVoteReplyProto reply = group.requestVote(3, 1);

    assertThat(reply.getServerReply().getSuccess()).isFalse();
    assertThat(reply.getShouldShutdown()).isFalse();
  }

  @Test
  void shouldElectALeaderThatNeedsTheVoteOfAJoiningReplica() throws Exception {
    RaftServer.Division candidate = group.start(1, 1, 3);
    group.start(2, 1, 3);
    group.start(3, 1, 3).close();
    // Node 3, the leader, adds node 2 to the configuration and then fails. Its last request still
    // addresses node 2 as a joining replica rather than as a voter.
    group.send(1, configuration(List.of(), group.peers(1, 2, 3))).get();
    group.send(2, configuration(List.of(), group.peers(1, 2, 3)).setInitializing(true)).get();

    group.elect(1);

    assertThat(candidate.getRaftLog().getLastCommittedIndex()).isPositive();
  }

  @Test
  void shouldRefuseTheVoteOfAnEmptyJoiningReplica() throws Exception {
    group.start(2, 1, 3);

    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() -> group.requestVote(1, 2))
        .withMessageContaining("STARTING");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldNotLetAPartlyRefilledReplicaElectAStaleCandidate(boolean addressedAsJoining)
      throws Exception {
    RaftServer.Division joining = group.start(2, 1, 3);
    var refill = configuration(List.of(), group.peers(1, 2, 3)).setInitializing(addressedAsJoining);
    refill
        .addCommitInfosBuilder()
        .setServer(group.peers(3).get(0).getRaftPeerProto())
        .setCommitIndex(50);
    assertThat(group.send(2, refill).get()).as("acknowledged index").isEqualTo(-1);
    assertThat(joining.getRaftLog().getNextIndex()).isOne();

    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() -> group.requestVote(1, 2))
        .withMessageContaining("STARTING");
    assertThat(joining.getInfo().getCurrentTerm()).isEqualTo(1);
  }

  @Test
  void shouldNotKeepLeadingWithoutAnAppenderForAVoter() throws Exception {
    RaftServer.Division leader = group.start(1, 1, 2, 3);
    List<RaftServer.Division> voters = List.of(group.start(2, 1, 2, 3), group.start(3, 1, 2, 3));
    group.start(4, 1, 2, 3).close();
    group.send(1, entries(1, 0, 0, 1)).get();
    AtomicBoolean failed = new AtomicBoolean();
    SentRequests.intercept(
        (local, remote, arguments) -> {
          if (arguments[0] instanceof AppendEntriesRequestProto && !failed.getAndSet(true)) {
            throw new IllegalStateException("makes Ratis restart the appender");
          }
          return true;
        });
    group.elect(1);

    assertThatExceptionOfType(ExecutionException.class)
        .isThrownBy(() -> group.configure(1, 1, 2, 3, 4))
        .withMessageContaining("NOPROGRESS");

    // The appender survives the failure, so no election is needed.
    write(leader);
    long end = leader.getRaftLog().getNextIndex();
    await(
        "both voters to have the write",
        () -> voters.stream().allMatch(voter -> voter.getRaftLog().getNextIndex() == end));
  }

  @Test
  void shouldNotPromoteANodeWhoseAppenderHasFailed() throws Exception {
    RaftServer.Division leader = electDuringRemovalOfNode3();
    group.start(4, 1, 2);
    SentRequests.intercept(
        (local, remote, arguments) -> {
          if (arguments[0] instanceof AppendEntriesRequestProto request
              && request
                  .getServerRequest()
                  .getReplyId()
                  .equals(ScriptedGroup.peer(4).toByteString())) {
            throw new IllegalStateException("ends the appender");
          }
          return true;
        });

    assertThat(group.configure(1, 1, 2, 4)).isFalse();
    assertThat(leader.getRaftConf().getCurrentPeers()).hasSize(2);
  }

  @Test
  void shouldGiveUpOnAnUnresponsiveNewVoterUnderLoad() throws Exception {
    RaftServer.Division leader = electDuringRemovalOfNode3();
    ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
    group.start(4, 1, 2).close();
    try {
      var writes = load.scheduleWithFixedDelay(() -> write(leader), 0, 50, TimeUnit.MILLISECONDS);

      assertThatExceptionOfType(ExecutionException.class)
          .isThrownBy(() -> group.configure(1, 1, 2, 4))
          .withMessageContaining("NOPROGRESS");

      group.start(3, 1, 2);
      assertThat(group.configure(1, 1, 2, 3)).isTrue();
      assertThat(writes.isDone()).as("a write failed").isFalse();
    } finally {
      load.shutdownNow();
    }
  }

  private static void write(RaftServer.Division leader) {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(ClientId.randomId())
            .setServerId(leader.getId())
            .setGroupId(leader.getMemberId().getGroupId())
            .setMessage(Message.valueOf("record"))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    try {
      assertThat(leader.getRaftServer().submitClientRequest(request).isSuccess()).isTrue();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private RaftServer.Division electDuringRemovalOfNode3() throws Exception {
    RaftServer.Division leader = group.start(1, 1, 2, 3);
    group.start(2, 1, 2, 3);
    for (int node = 1; node <= 2; node++) {
      group.send(node, configuration(group.peers(1, 2, 3), group.peers(1, 2))).get();
    }
    group.elect(1);
    return leader;
  }
}
