package io.rvi.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.raft.wire.Standing;
import io.rvi.raft.wire.Standing.Role;
import java.util.List;
import java.util.Set;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests which candidates a replica votes for while its own log may have been rolled back to an
 * older copy.
 */
final class PeerLogsTest {
  private static final NodeId SELF = new NodeId(1);
  private static final NodeId A = new NodeId(2);
  private static final NodeId B = new NodeId(3);
  private static final Set<NodeId> VOTERS = Set.of(SELF, A, B);
  private static final long LATE = PeerLogs.PATIENCE.toNanos() + 1;
  private static final long LIMIT = PeerLogs.PATIENCE.toNanos();
  private static final long ROUND = LIMIT / 6;
  private static final Standing OLD = new Standing(Role.VOTER, 1, 1, 5);
  private static final Standing NEW = new Standing(Role.VOTER, 2, 2, 9);

  private final PeerLogs peerLogs = new PeerLogs(Set.of(A, B), true, 0);

  @Test
  void shouldWaitForASilentPeerFromWhenTheLastOtherTurnedUp() {
    peerLogs.heard(A, OLD, LATE);
    peerLogs.unanswered(B, LATE + 1);
    assertThat(supportsOld(LATE + 1)).isFalse();
    peerLogs.unanswered(B, 2 * LATE);
    assertThat(supportsOld(2 * LATE)).isTrue();
  }

  @Test
  void shouldDeferToANewerLogUntilItsNodeHasBeenSilentForLong() {
    peerLogs.heard(A, OLD, 0);
    peerLogs.heard(B, Standing.OPENING, 0);
    assertThat(supportsOld(LATE)).isFalse();
    peerLogs.heard(B, NEW, LATE);
    peerLogs.unanswered(B, LATE + 1);
    assertThat(supportsOld(LATE + 1)).isFalse();
    assertThat(peerLogs.toLog(NEW.last(), VOTERS, LATE + 1)).isEmpty();
    peerLogs.unanswered(B, 2 * LATE);
    assertThat(supportsOld(2 * LATE)).isTrue();
  }

  @Test
  void shouldKeepTheCommitsOfAPeerThatRestartsAndNeverOpensItsLog() {
    long stuck = 2 * PeerLogs.OPENING_MAX.toNanos();
    peerLogs.heard(A, OLD, 0);
    peerLogs.heard(B, NEW.withCommitted(NEW.last()), 0);
    peerLogs.heard(B, Standing.OPENING, 1);
    peerLogs.heard(B, Standing.OPENING, stuck);
    assertThat(supportsOld(stuck)).isFalse();
  }

  @Test
  void shouldDeferToAnUncommittedTailOnlyUntilTheLimit() {
    peerLogs.heard(A, OLD, 0);
    peerLogs.heard(B, NEW, 0);
    assertThat(campaignUntilSupported(0)).isEqualTo(LIMIT);
  }

  @Test
  void shouldRefuseACandidateThatLacksACommittedEntryWhileItsWitnessResponds() {
    peerLogs.heard(A, OLD, 0);
    peerLogs.heard(B, new Standing(Role.VOTER, 2, 2, 9, TermIndex.valueOf(2, 7)), 0);
    for (long now = 0; now < 10 * LIMIT; now += ROUND) {
      peerLogs.countDeference(OLD.last(), VOTERS, LIMIT, now);
      peerLogs.countDeference(TermIndex.valueOf(2, 7), VOTERS, LIMIT, now);
      assertThat(supportsOld(now)).isFalse();
    }
    assertThat(peerLogs.toLog(TermIndex.valueOf(2, 7), VOTERS, 10 * LIMIT)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Role.class)
  void shouldKeepTheProofOfACommitInAnyRoleUntilItsOwnerWithdrawsIt(Role role) {
    peerLogs.heard(A, OLD, 0);
    peerLogs.heard(B, new Standing(role, 0, 0, -1, NEW.last()), 0);
    peerLogs.unanswered(B, 100 * LATE);

    assertThat(supportsOld(100 * LATE)).isFalse();
    assertThat(peerLogs.supersedingSoleVoter(OLD.last())).contains(B);
    assertThat(peerLogs.toLog(NEW.last(), VOTERS, 100 * LATE)).isEmpty();

    peerLogs.heard(B, Standing.ABSENT, 100 * LATE);
    assertThat(supportsOld(100 * LATE)).isTrue();
  }

  @Test
  void shouldNotCountDeferenceWhileTheNewerLogLeads() {
    peerLogs.heard(A, OLD, 0);
    peerLogs.heard(B, new Standing(Role.LEADER, 2, 2, 9), 0);
    for (long now = 0; now < 10 * LIMIT; now += ROUND) {
      peerLogs.countDeference(OLD.last(), VOTERS, LIMIT, now);
    }
    peerLogs.heard(B, NEW, 10 * LIMIT);

    assertThat(campaignUntilSupported(10 * LIMIT)).isEqualTo(11 * LIMIT);
  }

  @Test
  void shouldRunNoTimerWhileEntriesArriveFromAPeerThatCannotBeAsked() {
    peerLogs.heard(A, OLD, 0);
    peerLogs.campaigned(B, NEW.last(), 0);
    int rounds = 60;
    for (int round = 0; round <= rounds; round++) {
      peerLogs.review(new Standing(Role.VOTER, 2, 1, 5 + round), round * ROUND);
      peerLogs.unanswered(B, round * ROUND);
      peerLogs.countDeference(OLD.last(), VOTERS, LIMIT, round * ROUND);
      assertThat(supportsOld(round * ROUND)).isFalse();
    }

    assertThat(campaignUntilSupported(rounds * ROUND)).isEqualTo(rounds * ROUND + LIMIT);
  }

  /**
   * A replica defers to a peer with a newer log by refusing other candidates for a limited time.
   * That time starts only when the replica stops waiting for a silent node's report. The peer with
   * the newer log may have restarted too, in which case it is waiting for the same silent node.
   */
  @Test
  void shouldBeginTheDeferenceOnlyOnceNoPeerIsAwaited() {
    peerLogs.heard(B, NEW, 0);
    for (long now = 0; now < LATE; now += ROUND) {
      peerLogs.countDeference(OLD.last(), VOTERS, LIMIT, now);
    }
    peerLogs.unanswered(A, LATE);
    assertThat(campaignUntilSupported(LATE)).isEqualTo(LATE + LIMIT);
  }

  @Test
  void shouldDeferUntilAPeerThatStartedLaterHasGivenUpOnAStuckOneToo() {
    long opening = PeerLogs.OPENING_MAX.toNanos();
    long later = opening / 3;
    peerLogs.heard(A, Standing.OPENING, 0);
    peerLogs.heard(B, NEW, later);
    assertThat(campaignUntilSupported(opening)).isEqualTo(later + opening + LIMIT);
  }

  @Test
  void shouldNotCountItsOwnPauseAsDeference() {
    peerLogs.heard(A, OLD, 0);
    peerLogs.heard(B, NEW, 0);
    peerLogs.countDeference(OLD.last(), VOTERS, LIMIT, 0);
    peerLogs.countDeference(OLD.last(), VOTERS, LIMIT, 10 * LIMIT);
    assertThat(supportsOld(10 * LIMIT)).isFalse();
  }

  @Test
  void shouldNotRenewTheDeferenceAtEachReturnOfAPeerThatKeepsCrashing() {
    peerLogs.heard(A, OLD, 0);
    peerLogs.heard(B, NEW, 0);
    long now = campaignUntilSupported(0) + 1;
    peerLogs.unanswered(B, now);
    peerLogs.heard(B, NEW, now);
    assertThat(supportsOld(now)).isTrue();

    long muchLater = now + PeerLogs.RENEWAL_INTERVAL.toNanos();
    peerLogs.unanswered(B, muchLater);
    peerLogs.heard(B, NEW, muchLater);
    assertThat(supportsOld(muchLater)).isFalse();
  }

  @Test
  void shouldNotDeferToAReplicaThatCannotBeElected() {
    peerLogs.heard(A, new Standing(Role.NON_VOTER, 2, 2, 9), 0);
    peerLogs.heard(B, new Standing(Role.JOINT_VOTER, 2, 2, 9), 0);
    assertThat(peerLogs.toLog(OLD.last(), Set.of(new NodeId(1), A), 0)).isEmpty();
    assertThat(supportsOld(0)).isFalse();
  }

  @Test
  void shouldRefuseATermThatIsOverOrLed() {
    peerLogs.heard(A, new Standing(Role.VOTER, 2, 1, 9), 0);
    assertThat(peerLogs.toTerm(1)).isPresent();
    assertThat(peerLogs.toTerm(2)).isEmpty();
    peerLogs.heard(B, new Standing(Role.LEADER, 2, 2, 9), 0);
    assertThat(peerLogs.toTerm(2)).isPresent();
    assertThat(peerLogs.toTerm(3)).isEmpty();
  }

  @Test
  void shouldRefuseATermInWhichASilentPeerHasEntries() {
    peerLogs.heard(A, NEW, 0);
    peerLogs.unanswered(A, LATE);

    assertThat(peerLogs.toTerm(2)).isPresent();
    assertThat(peerLogs.toTerm(3)).isEmpty();
  }

  @Test
  void shouldEndTheDoubtOnlyWithTheLogOfALeaderThatIsNotDeposed() {
    peerLogs.heard(A, new Standing(Role.LEADER, 1, 1, 5), 0);
    peerLogs.heard(B, NEW, 0);
    peerLogs.review(OLD, 0);
    assertThat(peerLogs.isInDoubt()).isTrue();
    peerLogs.heard(B, new Standing(Role.LEADER, 2, 2, 9), 0);
    peerLogs.review(new Standing(Role.VOTER, 2, 2, 8), 0);
    assertThat(peerLogs.isInDoubt()).isTrue();
    peerLogs.review(NEW, 0);
    assertThat(peerLogs.isInDoubt()).isFalse();
  }

  @Test
  void shouldWaitForASilentPeerUntilARequestFailsAfterThePatienceHasEnded() {
    peerLogs.heard(A, OLD, 0);
    peerLogs.unanswered(B, 1);
    assertThat(peerLogs.awaited(10 * LATE)).containsExactly(B);
    peerLogs.unanswered(B, 10 * LATE);
    assertThat(supportsOld(10 * LATE)).isTrue();
  }

  @Test
  void shouldStopWaitingForAPeerThatNeverFinishesOpeningEvenIfItRestarts() {
    long limit = PeerLogs.OPENING_MAX.toNanos();
    peerLogs.heard(A, OLD, 0);
    peerLogs.heard(B, Standing.OPENING, 0);
    peerLogs.unanswered(B, LATE);
    peerLogs.heard(B, Standing.OPENING, limit);
    assertThat(supportsOld(limit)).isFalse();
    assertThat(supportsOld(limit + 1)).isTrue();
  }

  @Test
  void shouldNotRenewThePatienceForAPeerThatKeepsCrashingWhileOpening() {
    long overdue = PeerLogs.OPENING_MAX.toNanos() + 1;
    peerLogs.heard(B, Standing.OPENING, 0);
    peerLogs.unanswered(A, LATE);
    peerLogs.unanswered(B, LATE);
    peerLogs.heard(B, Standing.OPENING, overdue);
    assertThat(peerLogs.awaited(overdue)).isEmpty();
  }

  @Test
  void shouldLetAJointVoterSupersedeASoleVoter() {
    peerLogs.heard(A, new Standing(Role.JOINT_VOTER, 1, 1, 9), 0);
    assertThat(peerLogs.supersedingSoleVoter(OLD.last())).contains(A);
    assertThat(peerLogs.supersedingSoleVoter(NEW.last())).isEmpty();
  }

  @Test
  void shouldLetASecondVoterSupersedeASoleVoterOnlyWithANewerTerm() {
    peerLogs.heard(A, new Standing(Role.SECOND_VOTER, 1, 1, 9), 0);
    assertThat(peerLogs.supersedingSoleVoter(OLD.last())).isEmpty();
    peerLogs.heard(A, new Standing(Role.SECOND_VOTER, 2, 2, 9), 0);
    assertThat(peerLogs.supersedingSoleVoter(OLD.last())).contains(A);
  }

  @Test
  void shouldCallPeersHealthyOnlyOnFreshReportsOfALeaderAndVotersInSync() {
    List<NodeId> both = List.of(A, B);
    peerLogs.heard(A, new Standing(Role.LEADER, 2, 2, 9), 0);
    peerLogs.heard(B, new Standing(Role.VOTER, 2, 2, 8), 0);
    assertThat(peerLogs.areHealthy(both, 0)).isFalse();
    peerLogs.heard(B, NEW, 0);
    assertThat(peerLogs.areHealthy(both, 0)).isTrue();
    assertThat(peerLogs.areHealthy(List.of(B), 0)).isFalse();
    assertThat(peerLogs.areHealthy(both, PeerLogs.FRESH.toNanos() + 1)).isFalse();
    peerLogs.unanswered(B, 1);
    assertThat(peerLogs.areHealthy(both, 1)).isFalse();
  }

  @Test
  void shouldNamePeersThatHaveYetToOpenTheirReplicas() {
    peerLogs.heard(A, Standing.PLANNED, 0);
    peerLogs.heard(B, Standing.OPENING, 0);
    assertThat(peerLogs.awaited(0)).containsExactly(B);
    assertThat(peerLogs.explain(OLD.last(), VOTERS, Set.of(), 0))
        .contains(List.of(A, B) + " are not open yet")
        .doesNotContain("restore");
  }

  @Test
  void shouldNameASilentNodeThatOnlyThePreviousVotersNeed() {
    peerLogs.heard(A, new Standing(Role.JOINT_VOTER, 1, 1, 5), 0);
    peerLogs.unanswered(B, LATE);

    assertThat(peerLogs.explain(OLD.last(), VOTERS, Set.of(), LATE))
        .startsWith("a majority responds");
    // The local node is joining.
    assertThat(peerLogs.explain(OLD.last(), VOTERS, Set.of(A, B), LATE))
        .isEqualTo(
            "a voter change is unfinished, and the previous voters [n2, n3] lack a majority:"
                + " no response from [n3] (start them, or repair the links)");
    // The other responsive node is joining.
    assertThat(peerLogs.explain(OLD.last(), VOTERS, Set.of(SELF, B), LATE))
        .contains("the previous voters [n1, n3] lack a majority: no response from [n3]");
  }

  @Test
  void shouldCountALeavingReplicaAmongThePreviousVotersWhileItExists() {
    Set<NodeId> alone = Set.of(SELF);
    Set<NodeId> previous = Set.of(SELF, A);
    peerLogs.heard(B, Standing.ABSENT, 0);

    peerLogs.heard(A, new Standing(Role.NON_VOTER, 1, 1, 5), 0);
    assertThat(peerLogs.explain(OLD.last(), alone, previous, 0)).startsWith("a majority responds");

    peerLogs.heard(A, Standing.ABSENT, 0);
    assertThat(peerLogs.explain(OLD.last(), alone, previous, 0))
        .contains("the previous voters [n1, n2] lack a majority: no voting replica on [n2]");
  }

  @Test
  void shouldNameBothSetsOfVotersIfBothLackAMajority() {
    peerLogs.heard(A, new Standing(Role.NON_VOTER, 1, 1, 5), 0);

    assertThat(peerLogs.explain(OLD.last(), VOTERS, Set.of(SELF, B), 0))
        .startsWith("the voters [n1, n2, n3] lack a majority: no response from [n3]")
        .contains("no voting replica on [n2]", "the previous voters [n1, n3] lack a majority");
  }

  /**
   * Requests a vote for the old log once per round, and returns the time at which the vote is first
   * granted.
   */
  private long campaignUntilSupported(long startNanos) {
    for (long now = startNanos; now < startNanos + 10 * LIMIT; now += ROUND) {
      peerLogs.countDeference(OLD.last(), VOTERS, LIMIT, now);
      if (supportsOld(now)) {
        return now;
      }
    }
    throw new AssertionError("the old log is never supported");
  }

  private boolean supportsOld(long nowNanos) {
    return peerLogs.toLog(OLD.last(), VOTERS, nowNanos).isEmpty();
  }
}
