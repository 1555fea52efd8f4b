package io.rvi.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.raft.wire.Standing;
import io.rvi.raft.wire.Standing.Role;
import java.util.List;
import java.util.Set;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;

/** Which elections a replica supports while it may be an older copy of itself. */
final class SurveyTest {
  private static final NodeId A = new NodeId(2);
  private static final NodeId B = new NodeId(3);
  private static final Set<NodeId> VOTERS = Set.of(new NodeId(1), A, B);
  private static final long LATE = Survey.PATIENCE.toNanos() + 1;
  private static final long LIMIT = Survey.PATIENCE.toNanos();
  private static final long ROUND = LIMIT / 6;
  private static final Standing OLD = new Standing(Role.VOTER, 1, 1, 5);
  private static final Standing NEW = new Standing(Role.VOTER, 2, 2, 9);

  private final Survey survey = new Survey(Set.of(A, B), true, 0);

  @Test
  void shouldWaitForASilentPeerFromWhenTheLastOtherTurnedUp() {
    survey.heard(A, OLD, LATE);
    survey.unanswered(B, LATE + 1);
    assertThat(supportsOld(LATE + 1)).isFalse();
    survey.unanswered(B, 2 * LATE);
    assertThat(supportsOld(2 * LATE)).isTrue();
  }

  @Test
  void shouldDeferToANewerLogUntilItsNodeHasBeenSilentForLong() {
    survey.heard(A, OLD, 0);
    survey.heard(B, Standing.OPENING, 0);
    assertThat(supportsOld(LATE)).isFalse();
    survey.heard(B, NEW, LATE);
    survey.unanswered(B, LATE + 1);
    assertThat(supportsOld(LATE + 1)).isFalse();
    assertThat(survey.toLog(NEW.last(), VOTERS, LATE + 1)).isEmpty();
    survey.unanswered(B, 2 * LATE);
    assertThat(supportsOld(2 * LATE)).isTrue();
  }

  @Test
  void shouldDeferToAnUncommittedTailOnlyUntilTheLimit() {
    survey.heard(A, OLD, 0);
    survey.heard(B, NEW, 0);
    assertThat(campaignUntilSupported(0)).isEqualTo(LIMIT);
  }

  @Test
  void shouldRefuseACandidateThatLacksACommittedEntryWhileItsWitnessResponds() {
    survey.heard(A, OLD, 0);
    survey.heard(B, new Standing(Role.VOTER, 2, 2, 9, TermIndex.valueOf(2, 7)), 0);
    for (long now = 0; now < 10 * LIMIT; now += ROUND) {
      survey.countDeference(OLD.last(), VOTERS, LIMIT, now);
      survey.countDeference(TermIndex.valueOf(2, 7), VOTERS, LIMIT, now);
      assertThat(supportsOld(now)).isFalse();
    }
    assertThat(survey.toLog(TermIndex.valueOf(2, 7), VOTERS, 10 * LIMIT)).isEmpty();
  }

  /** The peer may have restarted too, and then waits for the same silent node. */
  @Test
  void shouldBeginTheDeferenceOnlyOnceNoPeerIsAwaited() {
    survey.heard(B, NEW, 0);
    for (long now = 0; now < LATE; now += ROUND) {
      survey.countDeference(OLD.last(), VOTERS, LIMIT, now);
    }
    survey.unanswered(A, LATE);
    assertThat(campaignUntilSupported(LATE)).isEqualTo(LATE + LIMIT);
  }

  @Test
  void shouldDeferUntilAPeerThatStartedLaterHasGivenUpOnAStuckOneToo() {
    long opening = Survey.OPENING_MAX.toNanos();
    long later = opening / 3;
    survey.heard(A, Standing.OPENING, 0);
    survey.heard(B, NEW, later);
    assertThat(campaignUntilSupported(opening)).isEqualTo(later + opening + LIMIT);
  }

  @Test
  void shouldNotCountItsOwnPauseAsDeference() {
    survey.heard(A, OLD, 0);
    survey.heard(B, NEW, 0);
    survey.countDeference(OLD.last(), VOTERS, LIMIT, 0);
    survey.countDeference(OLD.last(), VOTERS, LIMIT, 10 * LIMIT);
    assertThat(supportsOld(10 * LIMIT)).isFalse();
  }

  @Test
  void shouldNotRenewTheDeferenceAtEachReturnOfAPeerThatKeepsCrashing() {
    survey.heard(A, OLD, 0);
    survey.heard(B, NEW, 0);
    long now = campaignUntilSupported(0) + 1;
    survey.unanswered(B, now);
    survey.heard(B, NEW, now);
    assertThat(supportsOld(now)).isTrue();

    long muchLater = now + Survey.RENEWAL_INTERVAL.toNanos();
    survey.unanswered(B, muchLater);
    survey.heard(B, NEW, muchLater);
    assertThat(supportsOld(muchLater)).isFalse();
  }

  @Test
  void shouldNotDeferToAReplicaThatCannotBeElected() {
    survey.heard(A, new Standing(Role.NON_VOTER, 2, 2, 9), 0);
    survey.heard(B, new Standing(Role.JOINT_VOTER, 2, 2, 9), 0);
    assertThat(survey.toLog(OLD.last(), Set.of(new NodeId(1), A), 0)).isEmpty();
    assertThat(supportsOld(0)).isFalse();
  }

  @Test
  void shouldRefuseATermThatIsOverOrLed() {
    survey.heard(A, NEW, 0);
    assertThat(survey.toTerm(1)).isPresent();
    assertThat(survey.toTerm(2)).isEmpty();
    survey.heard(B, new Standing(Role.LEADER, 2, 2, 9), 0);
    assertThat(survey.toTerm(2)).isPresent();
    assertThat(survey.toTerm(3)).isEmpty();
  }

  @Test
  void shouldEndTheDoubtOnlyWithTheLogOfALeaderThatIsNotDeposed() {
    survey.heard(A, new Standing(Role.LEADER, 1, 1, 5), 0);
    survey.heard(B, NEW, 0);
    survey.review(OLD, 0);
    assertThat(survey.isInDoubt()).isTrue();
    survey.heard(B, new Standing(Role.LEADER, 2, 2, 9), 0);
    survey.review(new Standing(Role.VOTER, 2, 2, 8), 0);
    assertThat(survey.isInDoubt()).isTrue();
    survey.review(NEW, 0);
    assertThat(survey.isInDoubt()).isFalse();
  }

  @Test
  void shouldWaitForASilentPeerUntilARequestFailsAfterThePatienceHasEnded() {
    survey.heard(A, OLD, 0);
    survey.unanswered(B, 1);
    assertThat(survey.awaited(10 * LATE)).containsExactly(B);
    survey.unanswered(B, 10 * LATE);
    assertThat(supportsOld(10 * LATE)).isTrue();
  }

  @Test
  void shouldStopWaitingForAPeerThatNeverFinishesOpeningEvenIfItRestarts() {
    long limit = Survey.OPENING_MAX.toNanos();
    survey.heard(A, OLD, 0);
    survey.heard(B, Standing.OPENING, 0);
    survey.unanswered(B, LATE);
    survey.heard(B, Standing.OPENING, limit);
    assertThat(supportsOld(limit)).isFalse();
    assertThat(supportsOld(limit + 1)).isTrue();
  }

  @Test
  void shouldNotRenewThePatienceForAPeerThatKeepsCrashingWhileOpening() {
    long overdue = Survey.OPENING_MAX.toNanos() + 1;
    survey.heard(B, Standing.OPENING, 0);
    survey.unanswered(A, LATE);
    survey.unanswered(B, LATE);
    survey.heard(B, Standing.OPENING, overdue);
    assertThat(survey.awaited(overdue)).isEmpty();
  }

  @Test
  void shouldLetAJointVoterSupersedeASoleVoter() {
    survey.heard(A, new Standing(Role.JOINT_VOTER, 1, 1, 9), 0);
    assertThat(survey.supersedingSoleVoter(OLD.last())).contains(A);
    assertThat(survey.supersedingSoleVoter(NEW.last())).isEmpty();
  }

  @Test
  void shouldLetASecondVoterSupersedeASoleVoterOnlyWithANewerTerm() {
    survey.heard(A, new Standing(Role.SECOND_VOTER, 1, 1, 9), 0);
    assertThat(survey.supersedingSoleVoter(OLD.last())).isEmpty();
    survey.heard(A, new Standing(Role.SECOND_VOTER, 2, 2, 9), 0);
    assertThat(survey.supersedingSoleVoter(OLD.last())).contains(A);
  }

  @Test
  void shouldCallPeersHealthyOnlyOnFreshReportsOfALeaderAndVotersInSync() {
    List<NodeId> both = List.of(A, B);
    survey.heard(A, new Standing(Role.LEADER, 2, 2, 9), 0);
    survey.heard(B, new Standing(Role.VOTER, 2, 2, 8), 0);
    assertThat(survey.areHealthy(both, 0)).isFalse();
    survey.heard(B, NEW, 0);
    assertThat(survey.areHealthy(both, 0)).isTrue();
    assertThat(survey.areHealthy(List.of(B), 0)).isFalse();
    assertThat(survey.areHealthy(both, Survey.FRESH.toNanos() + 1)).isFalse();
    survey.unanswered(B, 1);
    assertThat(survey.areHealthy(both, 1)).isFalse();
  }

  @Test
  void shouldNamePeersThatHaveYetToOpenTheirReplicas() {
    survey.heard(A, Standing.PLANNED, 0);
    survey.heard(B, Standing.OPENING, 0);
    assertThat(survey.awaited(0)).containsExactly(B);
    assertThat(survey.explain(OLD.last(), VOTERS, 0))
        .contains(List.of(A, B) + " are not open yet")
        .doesNotContain("restore");
  }

  /** Requests a vote for the old log once per round, and returns when it was first supported. */
  private long campaignUntilSupported(long startNanos) {
    for (long now = startNanos; now < startNanos + 10 * LIMIT; now += ROUND) {
      survey.countDeference(OLD.last(), VOTERS, LIMIT, now);
      if (supportsOld(now)) {
        return now;
      }
    }
    throw new AssertionError("the old log is never supported");
  }

  private boolean supportsOld(long nowNanos) {
    return survey.toLog(OLD.last(), VOTERS, nowNanos).isEmpty();
  }
}
