package io.rvi.raft.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.Fakes;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.junit.jupiter.api.Test;

/** Tests which replies confirm that a leader still leads. */
final class LeadershipRoundsTest {
  private final LeadershipRounds rounds = new LeadershipRounds();

  private List<RaftPeer> previous = List.of();
  private boolean leads = true;

  @Test
  void shouldCountOnlyAnswersToWhatWasSentAfterTheQuestion() {
    // given a message in flight to a follower, as after a pause of the leader
    Follower second = follower("2", division("1", "2", "3"));
    long before = second.send();

    // when
    CompletableFuture<Boolean> answer = rounds.ask(second.division);
    second.answer(before, true);

    // then
    assertThat(answer).isNotDone();
    second.answer(second.send(), true);
    assertThat(answer).isCompletedWithValue(true);
  }

  @Test
  void shouldNotCountAFollowerThatKnowsALaterLeader() {
    Follower second = follower("2", division("1", "2", "3"));

    CompletableFuture<Boolean> answer = rounds.ask(second.division);
    second.answer(second.send(), false);

    assertThat(answer).isNotDone();
  }

  @Test
  void shouldNeedMoreThanHalfOfTheVoters() {
    RaftServer.Division division = division("1", "2", "3", "4", "5");
    Follower second = follower("2", division);
    Follower third = follower("3", division);

    CompletableFuture<Boolean> answer = rounds.ask(division);
    second.answer(second.send(), true);
    second.answer(second.send(), true);
    assertThat(answer).isNotDone();
    third.answer(third.send(), true);

    assertThat(answer).isCompletedWithValue(true);
  }

  @Test
  void shouldNeedAMajorityOfTheVotersBeforeAChangeToo() {
    previous = Stream.of("1", "4", "5").map(LeadershipRoundsTest::peer).toList();
    RaftServer.Division division = division("1", "2", "3");
    Follower second = follower("2", division);
    Follower fourth = follower("4", division);

    CompletableFuture<Boolean> answer = rounds.ask(division);
    second.answer(second.send(), true);
    assertThat(answer).isNotDone();
    fourth.answer(fourth.send(), true);

    assertThat(answer).isCompletedWithValue(true);
  }

  @Test
  void shouldAnswerWhoAsksDuringARoundByTheNextOne() {
    Follower second = follower("2", division("1", "2", "3"));
    CompletableFuture<Boolean> first = rounds.ask(second.division);
    long sent = second.send();

    CompletableFuture<Boolean> later = rounds.ask(second.division);
    CompletableFuture<Boolean> latest = rounds.ask(second.division);
    second.answer(sent, true);
    assertThat(first).isCompletedWithValue(true);
    assertThat(later).isNotDone();
    second.answer(second.send(), true);

    assertThat(later).isCompletedWithValue(true);
    assertThat(latest).isCompletedWithValue(true);
  }

  @Test
  void shouldAskAgainWhenAMessageTookTheHeartbeatWithIt() {
    Follower second = follower("2", division("1", "2", "3"));
    long underWay = second.send();
    CompletableFuture<Boolean> answer = rounds.ask(second.division);
    assertThat(second.heartbeats).hasValue(1);

    second.answer(underWay, true);

    assertThat(second.heartbeats).hasValue(2);
    assertThat(answer).isNotDone();
  }

  @Test
  void shouldDenyOnceALeadershipEnds() {
    Follower second = follower("2", division("1", "2", "3"));
    CompletableFuture<Boolean> first = rounds.ask(second.division);
    CompletableFuture<Boolean> later = rounds.ask(second.division);

    rounds.ended(second.appender);

    assertThat(first).isCompletedWithValue(false);
    assertThat(later).isCompletedWithValue(false);
  }

  @Test
  void shouldDenyWhenTheLeadershipHadEndedBeforeTheQuestion() {
    RaftServer.Division division = division("1", "2", "3");
    leads = false;

    assertThat(rounds.ask(division)).isCompletedWithValue(false);
  }

  @Test
  void shouldDenyWhileTooFewFollowersAreServed() {
    // The appender has stopped, but its follower is still in the configuration.
    Follower second = follower("2", division("1", "2"));
    rounds.ended(second.appender);

    assertThat(rounds.ask(second.division)).isCompletedWithValue(false);
  }

  @Test
  void shouldAskAgainOnlyOnceInARound() {
    Follower second = follower("2", division("1", "2", "3"));
    long before = second.send();
    long justBefore = second.send();
    CompletableFuture<Boolean> answer = rounds.ask(second.division);

    second.answer(before, true);
    second.answer(justBefore, true);
    assertThat(second.heartbeats).hasValue(2);
    second.answer(second.send(), true);

    assertThat(answer).isCompletedWithValue(true);
  }

  @Test
  void shouldCountAFollowerThatItBeginsToServeDuringARound() {
    // given a leadership check that began when the only follower with an appender was down
    RaftServer.Division division = division("1", "2", "3");
    follower("3", division);
    CompletableFuture<Boolean> answer = rounds.ask(division);

    Follower second = follower("2", division);
    second.answer(second.send(), true);

    assertThat(answer).isCompletedWithValue(true);
  }

  @Test
  void shouldConfirmLeadershipAtOnceForASoleVoter() {
    assertThat(rounds.ask(division("1"))).isCompletedWithValue(true);
  }

  private Follower follower(String id, RaftServer.Division division) {
    Follower follower = new Follower(id, division);
    rounds.started(follower.appender);
    return follower;
  }

  private RaftServer.Division division(String... voters) {
    Collection<RaftPeer> current = Stream.of(voters).map(LeadershipRoundsTest::peer).toList();
    RaftConfiguration configuration =
        Fakes.answering(
            RaftConfiguration.class,
            Map.of("getCurrentPeers", current, "getPreviousPeers", (Supplier<?>) () -> previous));
    DivisionInfo info =
        Fakes.answering(
            DivisionInfo.class, Map.of("isLeader", (Supplier<?>) () -> leads, "isAlive", true));
    return Fakes.answering(
        RaftServer.Division.class,
        Map.of("getId", peer("1").getId(), "getRaftConf", configuration, "getInfo", info));
  }

  private static RaftPeer peer(String id) {
    return RaftPeer.newBuilder().setId(id).build();
  }

  /** A fake follower and the leader's appender for it. */
  private final class Follower {
    private final RaftServer.Division division;
    private final AtomicLong calls = new AtomicLong();
    private final AtomicInteger heartbeats = new AtomicInteger();
    private final LogAppender appender;

    Follower(String id, RaftServer.Division division) {
      this.division = division;
      this.appender =
          Fakes.answering(
              LogAppender.class,
              Map.of(
                  "getFollowerId",
                  RaftPeerId.valueOf(id),
                  "getServer",
                  division,
                  "getCallId",
                  (Supplier<?>) calls::get,
                  "getCallIdComparator",
                  Comparator.<Long>naturalOrder(),
                  "triggerHeartbeat",
                  (Supplier<?>) heartbeats::incrementAndGet));
    }

    /** Sends a message and returns its call id. */
    long send() {
      return calls.getAndIncrement();
    }

    void answer(long call, boolean success) {
      rounds.heard(
          appender,
          AppendEntriesReplyProto.newBuilder()
              .setServerReply(RaftRpcReplyProto.newBuilder().setCallId(call).setSuccess(success))
              .build());
    }
  }
}
