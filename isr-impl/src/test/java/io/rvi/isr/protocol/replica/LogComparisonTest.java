package io.rvi.isr.protocol.replica;

import static io.rvi.isr.protocol.Fixtures.M1;
import static io.rvi.isr.protocol.Fixtures.M2;
import static io.rvi.isr.protocol.Fixtures.M3;
import static io.rvi.isr.protocol.Fixtures.N1;
import static io.rvi.isr.protocol.Fixtures.N2;
import static io.rvi.isr.protocol.Fixtures.N3;
import static io.rvi.isr.protocol.Fixtures.config;
import static io.rvi.isr.protocol.Fixtures.metadata;
import static io.rvi.isr.protocol.Fixtures.state;
import static io.rvi.isr.protocol.Fixtures.wiped;
import static io.rvi.isr.protocol.Fixtures.withElr;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.isr.protocol.CommonPrefix;
import io.rvi.isr.protocol.EpochHistory;
import io.rvi.isr.protocol.FetchError;
import io.rvi.isr.protocol.FetchResponse;
import io.rvi.isr.protocol.Fixtures;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.ProducerState;
import io.rvi.isr.protocol.RecoveredLog;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests how a restarted replica compares its log with the other replicas' logs before it leads
 * (rule R21 in {@code isr-impl/README.md}). Node 1 restarts with 50 records of epoch 2 and is
 * elected in epoch 4.
 */
final class LogComparisonTest {
  private static final long WAIT_MS = ReplicaConfig.Times.RECOVERY_WAIT_MS;

  private static final ReplicaEvent PROBE_OF_3_FAILED = new ReplicaEvent.FetchFailed(-3);

  private static Driver elected(int minInsync, PartitionState state, Member... live) {
    return elected(fiftyRecords(), minInsync, state, live);
  }

  private static Driver elected(
      RecoveredLog log, int minInsync, PartitionState state, Member... live) {
    return elected(log, config(minInsync, Flush.GROUP), state, live);
  }

  private static Driver elected(
      RecoveredLog log, ReplicaConfig config, PartitionState state, Member... live) {
    return new Driver(M1, log, config)
        .turn(
            new ReplicaEvent.Restarted(),
            new ReplicaEvent.MetadataReceived(metadata(M1, new VersionedState(state, 1), live)));
  }

  private static boolean leads(Driver replica) {
    return replica.core.isrState() != null;
  }

  private static PartitionState proposed(Driver replica) {
    return replica.only(ReplicaEffect.ProposeIsr.class).proposed();
  }

  @Test
  void shouldAwaitTheOthersAsTheOnlyElectableReplica() {
    Driver replica = elected(1, state(N1, 4, M1), M1).fetchedBy(M2, 1, 50, 2);
    assertThat(leads(replica.pass(WAIT_MS - 1))).isFalse();
    assertThat(leads(replica.pass(1))).isTrue();
  }

  @Test
  void shouldLeadOnceOneElectableReplicaConfirmsItsLog() {
    Driver replica = elected(2, withElr(state(N1, 4, M1), M2, M3), M1, M2);
    assertThat(leads(replica)).isFalse();
    assertThat(leads(replica.fetchedBy(M2, 1, 50, 2))).as("before node 3 is probed").isFalse();
    assertThat(leads(replica.turn(PROBE_OF_3_FAILED))).isTrue();
  }

  @Test
  void shouldAskWhoIsRunningAfterAFetchFromANodeThatWasNot() {
    PartitionState state = state(N1, 4, M1, M2);
    Driver replica = elected(1, state, M1).fetchedBy(M2, 1, 50, 2).turn(PROBE_OF_3_FAILED);
    assertThat(leads(replica)).isFalse();

    replica.turn(
        new ReplicaEvent.MetadataReceived(metadata(M1, new VersionedState(state, 1), M1, M2)));

    assertThat(leads(replica)).isTrue();
  }

  @Test
  void shouldWaitForAReplicaThatRegistersJustBeforeTheWaitEnds() {
    PartitionState state = state(N1, 4, M1, M2);
    Driver replica = elected(1, state, M1).pass(WAIT_MS - 1);

    replica.turn(
        new ReplicaEvent.MetadataReceived(metadata(M1, new VersionedState(state, 1), M1, M2)));

    assertThat(leads(replica.pass(1))).isFalse();
  }

  @Test
  void shouldStartTheWaitOnlyWhenWritesWouldBePossible() {
    Driver replica = elected(2, state(N1, 4, M1, M2), M1).pass(10 * WAIT_MS);

    assertThat(leads(replica.fetchedBy(M3, 1, 10, 2).pass(WAIT_MS - 1))).isFalse();
    assertThat(leads(replica.pass(1))).isTrue();
    assertThat(replica.only(ReplicaEffect.LogsCompared.class).missed()).containsExactly(N2);
  }

  @Test
  void shouldNeitherTrustNorAwaitAWipedReplica() {
    Driver replica = elected(1, state(N1, 4, M1, M2, M3), M1);

    assertThat(leads(replica.fetchedBy(wiped(2, 8), 1, 0, -1))).isFalse();
    assertThat(leads(replica.fetchedBy(wiped(3, 9), 1, 0, -1))).isTrue();
  }

  @Test
  void shouldHearAllRunningReplicasAndPreferTheLaterEpoch() {
    Driver replica = elected(2, state(N1, 4, M1, M2, M3), M1, M2, M3);

    PartitionState next = proposed(replica.fetchedBy(M2, 1, 70, 2).fetchedBy(M3, 1, 60, 3));

    assertThat(next.leader()).isEqualTo(N3);
    assertThat(next.leaderEpoch()).isEqualTo(5);
    assertThat(next.isr()).containsExactly(M2, M3);
    assertThat(next.elr()).containsExactly(M1);
  }

  @Test
  void shouldYieldToAnOutOfSyncReplicaOnlyIfItsDurableLogExtendsThisOne() {
    Driver replica = elected(1, state(N1, 4, M1), M1, M2, M3).fetchedBy(M2, 1, 70, 3);

    assertThat(replica.fetchedBy(M3, 1, 60, 40, 2, 0).all(ReplicaEffect.ProposeIsr.class))
        .isEmpty();
    assertThat(proposed(replica.fetchedBy(M3, 2, 60, 2)).leader()).isEqualTo(N3);
  }

  @Test
  void shouldRepeatAHandoverWhoseResponseIsLost() {
    Driver replica =
        elected(1, state(N1, 4, M1, M2), M1, M2).turn(PROBE_OF_3_FAILED).fetchedBy(M2, 1, 60, 2);

    replica.turn(
        new ReplicaEvent.ProposalAnswered(proposed(replica).nonce(), new WriteOutcome.Unknown()));

    assertThat(proposed(replica.pass(WAIT_MS)).leader()).isEqualTo(N2);
    assertThat(leads(replica)).isFalse();
  }

  @Test
  void shouldYieldToAnyReplicaWithRecordsIfNoElectableLogHasAny() {
    Driver replica =
        elected(emptyLog(), 1, state(N1, 4, M1), M1, M2)
            .fetchedBy(M3, 1, 0, -1)
            .fetchedBy(M2, 1, 70, 2);
    assertThat(proposed(replica).leader()).isEqualTo(N2);
  }

  @Test
  void shouldPreferAnElectableLogToADivergentOneWithALaterEpoch() {
    Driver replica = elected(emptyLog(), 1, state(N1, 4, M1, M2), M1, M2, M3);

    replica.fetchedBy(M3, 1, 80, 3).fetchedBy(M2, 1, 70, 2);

    assertThat(proposed(replica).leader()).isEqualTo(N2);
  }

  @Test
  void shouldPassOverALongerLogOnlyAfterFailingToFetchItForTheWholeWait() {
    assertThat(proposed(compared(failingToFetch(WAIT_MS - 1), M2, 0)).leader()).isEqualTo(N2);
    assertThat(leads(compared(failingToFetch(WAIT_MS), M2, 0))).isTrue();
  }

  @Test
  void shouldYieldAgainToALeaderThatHasRestartedOrRespondedOrNotBeenTriedLately() {
    FetchResponse refusal =
        new FetchResponse(
            Fixtures.TOPIC_ID, 0, 3, 1, 50, FetchError.NOT_LEADER, null, -1, 0, List.of());

    assertThat(
            List.of(
                compared(failingToFetch(WAIT_MS), Fixtures.member(2, 9), 0),
                compared(
                    failingToFetch(WAIT_MS).turn(new ReplicaEvent.FetchAnswered(refusal)), M2, 0),
                compared(failingToFetch(WAIT_MS).pass(WAIT_MS + 1), M2, 0)))
        .allMatch(replica -> proposed(replica).leader().equals(N2));
  }

  @Test
  void shouldYieldToALeaderThatReturnsFromACompleteCut() {
    assertThat(proposed(compared(failing(following(), WAIT_MS), M2, 0)).leader()).isEqualTo(N2);
  }

  @Test
  void shouldNotTakeALeaderThatRefusesFetchesForUnreachable() {
    Driver refused = failingToFetch(WAIT_MS).turn(new ReplicaEvent.FetchFailed(3, true));

    assertThat(proposed(compared(refused, M2, 0)).leader()).isEqualTo(N2);
  }

  @Test
  void shouldKeepYieldingToTheOnlyLogWithRecordsKnownToBeCommitted() {
    assertThat(proposed(compared(failingToFetch(WAIT_MS), M2, 60)).leader()).isEqualTo(N2);
  }

  @Test
  void shouldYieldToAReachableLogWithTheCommittedRecordsRatherThanALongerOne() {
    assertThat(proposed(compared(failingToFetch(WAIT_MS), M2, 55)).leader()).isEqualTo(N3);
  }

  @Test
  void shouldShowTheControllerOnceThatItLeadsWithTooFewReplicas() {
    Driver replica =
        elected(2, withElr(state(N1, 4, M1), M2), M1, M2)
            .turn(PROBE_OF_3_FAILED)
            .fetchedBy(M2, 1, 40, 2);

    PartitionState same = proposed(replica.pass(Fixtures.LAG_MAX_MS));
    replica.turn(new ReplicaEvent.ProposalAnswered(same.nonce(), new WriteOutcome.Committed(2)));

    assertThat(same.isr()).containsExactly(M1);
    assertThat(same.elr()).containsExactly(M2);
    assertThat(replica.pass(WAIT_MS).all(ReplicaEffect.ProposeIsr.class)).isEmpty();
  }

  @Test
  void shouldPassOverAnUnreachableLogOnlyForOneThatHasItsCommittedRecords() {
    assertThat(leads(compared(reported(failingToFetch(WAIT_MS), 50), M2, 0))).isTrue();
    assertThat(proposed(compared(reported(failingToFetch(WAIT_MS), 51), M2, 0)).leader())
        .isEqualTo(N2);
    assertThat(proposed(compared(reported(failingToFetch(WAIT_MS), 55), M2, 10)).leader())
        .isEqualTo(N3);
  }

  @Test
  void shouldWaitForReportedRecordsUntilTheirHolderHasLostThem() {
    Driver replica = reported(elected(1, state(N1, 4, M1, M2), M1), 60).fetchedBy(M3, 1, 50, 2);

    assertThat(replica.pass(100 * WAIT_MS).core.obstacle())
        .isEqualTo(new Obstacle(Obstacle.Kind.COMMITTED_ELSEWHERE, List.of(N2)));
    assertThat(leads(replica.fetchedBy(wiped(2, 8), 1, 0, -1))).isTrue();
  }

  @Test
  void shouldHandOverToAHolderThatOnlyTheOtherFollowerMayReach() {
    Driver replica = reported(elected(2, state(N1, 4, M1, M2), M1, M2, M3), 60);

    assertThat(proposed(replica.fetchedBy(M3, 1, 50, 2).pass(WAIT_MS)).leader()).isEqualTo(N2);
  }

  @Test
  void shouldNotCountTheTimeWhileRecordsArriveOrReportsCannotBeRead() {
    Driver replica = elected(1, state(N1, 4, M1, M2), M1).pass(WAIT_MS - 1);

    assertThat(leads(replica.turn(new ReplicaEvent.FetchPending()).pass(WAIT_MS - 1))).isFalse();
    assertThat(leads(replica.turn(new ReplicaEvent.SessionChanged(false)).pass(WAIT_MS))).isFalse();
    assertThat(leads(replica.turn(new ReplicaEvent.SessionChanged(true)).pass(WAIT_MS))).isTrue();
  }

  @Test
  void shouldReportOnlyRecordsThatItHolds() {
    assertThat(reported(following(), 51).core.committed().offset()).isZero();
    ReplicaCore core = reported(following(), 50).core;
    assertThat(core.committed()).isEqualTo(new OffsetAndEpoch(50, 2));

    core.writesEndAt(40);

    assertThat(core.committed()).isEqualTo(new OffsetAndEpoch(40, 2));
  }

  @Test
  void shouldHaltRatherThanTruncateRecordsThatOnlyAReportShowedToBeCommitted() {
    Driver replica = reported(following(), 50);
    replica.core.commitsReported(Map.of());
    FetchResponse diverging =
        new FetchResponse(
            Fixtures.TOPIC_ID,
            0,
            3,
            1,
            50,
            FetchError.NONE,
            new OffsetAndEpoch(10, 2),
            -1,
            0,
            List.of());

    replica.turn(new ReplicaEvent.FetchAnswered(diverging));

    assertThat(replica.all(ReplicaEffect.TruncateTo.class)).isEmpty();
    assertThat(replica.all(ReplicaEffect.Halted.class)).hasSize(1);
  }

  @Test
  void shouldNotWaitForReportedRecordsThatALaterEpochHasAlreadyReplaced() {
    Driver replica = elected(2, state(N1, 4, M1, M2), M1, M2, M3);
    replica.core.commitsReported(Map.of(N2, new OffsetAndEpoch(60, 0)));

    assertThat(leads(replica.fetchedBy(M2, 1, 60, 0).fetchedBy(M3, 1, 50, 2))).isTrue();
  }

  @Test
  void shouldReportNoOutcomeWhileEveryLogLacksThePrefix() {
    Driver replica = elected(1, withPrefix(state(N1, 4, M1, M2, M3), 90, 3, 3), M1, M2, M3);

    replica.fetchedBy(M2, 1, 10, 1).fetchedBy(M3, 1, 70, 3);

    assertThat(proposed(replica).leader()).isEqualTo(N2);
    assertThat(replica.all(ReplicaEffect.LogsCompared.class)).isEmpty();
  }

  @Test
  void shouldRecoverFromALaterEpochOnAReplicaThatIsNotElectable() {
    Driver replica = electedUncleanly(1, withPrefix(state(N1, 4, M1), 90, 3, 3), M1, M2, M3);

    PartitionState next = proposed(replica.fetchedBy(M2, 1, 60, 2).fetchedBy(M3, 1, 70, 3));

    assertThat(next.leader()).isEqualTo(N3);
    assertThat(next.prefix()).isNull();
  }

  @Test
  void shouldAwaitEveryReplicaInARecoveryAndEraseThePrefixBeforeLeading() {
    Driver replica =
        electedUncleanly(1, withPrefix(state(N1, 4, M1, M2), 90, 3, 3), M1, M2)
            .turn(PROBE_OF_3_FAILED)
            .fetchedBy(M2, 1, 40, 2);
    assertThat(replica.pass(WAIT_MS - 1).all(ReplicaEffect.ProposeIsr.class)).isEmpty();

    PartitionState next = proposed(replica.pass(1));

    assertThat(leads(replica)).isFalse();
    assertThat(next.leader()).isEqualTo(N1);
    assertThat(next.leaderEpoch()).isEqualTo(5);
    assertThat(next.prefix()).isNull();
  }

  @Test
  void shouldPreferALogWithThePrefixToASkippedEpochInARecovery() {
    Driver intact = electedUncleanly(1, withPrefix(state(N1, 5, M1), 50, 2, 4), M1, M2, M3);
    Driver old = electedUncleanly(1, withPrefix(state(N1, 5, M1), 60, 2, 4), M1, M2, M3);

    assertThat(proposed(intact.fetchedBy(M2, 1, 50, 2).fetchedBy(M3, 1, 70, 3)).leader())
        .isEqualTo(N1);
    assertThat(proposed(old.fetchedBy(M2, 1, 60, 2).fetchedBy(M3, 1, 70, 3)).leader())
        .isEqualTo(N2);
  }

  @Test
  void shouldLeaveNoRejectedLaterEpochElectableAfterARecovery() {
    Driver kept = electedUncleanly(1, withPrefix(state(N1, 5, M1, M2, M3), 50, 2, 4), M1, M2, M3);
    Driver own = electedUncleanly(1, withPrefix(state(N1, 5, M1, M2, M3), 60, 1, 4), M1, M2, M3);

    assertThat(proposed(kept.fetchedBy(M2, 1, 50, 2).fetchedBy(M3, 1, 70, 3)).electable())
        .containsExactlyInAnyOrder(M1, M2);
    assertThat(proposed(own.fetchedBy(M2, 1, 60, 1).fetchedBy(M3, 1, 10, 1)).electable())
        .containsExactlyInAnyOrder(M2, M3);
  }

  @Test
  void shouldNotPreferAShorterLogForASkippedEpochIfNoLogHoldsThePrefix() {
    Driver replica = electedUncleanly(1, withPrefix(state(N1, 5, M1), 90, 2, 4), M1, M2, M3);

    assertThat(proposed(replica.fetchedBy(M2, 1, 55, 2).fetchedBy(M3, 1, 20, 3)).leader())
        .isEqualTo(N2);
  }

  @Test
  void shouldEndARecoveryBelowTheMinIsrOnceAnElectableReplicaHasReported() {
    Driver replica =
        electedUncleanly(3, withPrefix(state(N1, 4, M1, M2, M3), 90, 3, 3), M1, M2)
            .turn(PROBE_OF_3_FAILED)
            .fetchedBy(M2, 1, 40, 2);

    assertThat(proposed(replica.pass(WAIT_MS)).leader()).isEqualTo(N1);
  }

  @Test
  void shouldNotYieldToALaterEpochOnAReplicaThatIsNotElectableAfterARecovery() {
    Driver replica = electedUncleanly(1, state(N1, 5, M1), M1, M2, M3);

    assertThat(leads(replica.fetchedBy(M2, 1, 50, 2).fetchedBy(M3, 1, 70, 3))).isTrue();
  }

  @Test
  void shouldRecoverAgainIfItIsElectedAgainBeforeThePrefixIsErased() {
    Driver replica = electedUncleanly(1, withPrefix(state(N1, 4, M1), 90, 3, 3), M1).pass(WAIT_MS);
    VersionedState again = new VersionedState(withPrefix(state(N1, 5, M1), 90, 3, 3), 2);

    replica.turn(new ReplicaEvent.MetadataReceived(metadata(M1, again, M1)));

    assertThat(leads(replica)).isFalse();
    assertThat(proposed(replica.pass(WAIT_MS)).prefix()).isNull();
  }

  @Test
  void shouldAwaitAnUnlistedReplicaWhileItAnswersProbesIfElectionsMayBeUnclean() {
    assertThat(proposed(probeOf3Answered().fetchedBy(M3, 1, 70, 3)).leader()).isEqualTo(N3);
    assertThat(leads(probeOf3Answered().pass(WAIT_MS - 1))).isFalse();
    assertThat(leads(probeOf3Answered().pass(WAIT_MS))).isTrue();
    assertThat(leads(probeOf3Answered().turn(PROBE_OF_3_FAILED))).isTrue();
  }

  private static Driver probeOf3Answered() {
    OffsetAndEpoch report = new OffsetAndEpoch(10, 2);
    FetchResponse answer =
        new FetchResponse(
            Fixtures.TOPIC_ID, 0, 4, -3, 0, FetchError.NOT_LEADER, report, -1, 0, List.of());
    return electedUncleanly(1, state(N1, 4, M1, M2, M3), M1, M2)
        .turn(new ReplicaEvent.FetchAnswered(answer))
        .fetchedBy(M2, 1, 50, 2);
  }

  @Test
  void shouldPassARecoveryOnIfItIsCutOffFromTheOthers() {
    PartitionState state = withPrefix(state(N1, 4, M1, M2, M3), 90, 3, 3);

    PartitionState next = proposed(electedUncleanly(2, state, M1, M2, M3).pass(WAIT_MS));

    assertThat(next.leader()).isEqualTo(N2);
    assertThat(next.prefix()).isEqualTo(state.prefix());
  }

  private static Driver electedUncleanly(int minInsync, PartitionState state, Member... live) {
    ReplicaConfig clean = config(minInsync, Flush.GROUP);
    ReplicaConfig unclean =
        new ReplicaConfig(
            minInsync,
            clean.flush(),
            true,
            clean.truncation(),
            clean.times(),
            clean.fetchBytesMax(),
            clean.fetchesInFlight(),
            clean.dedupBatchesMax(),
            clean.producersMax(),
            clean.pendingRequestsMax(),
            clean.rules());
    return elected(fiftyRecords(), unclean, state, live);
  }

  private static PartitionState withPrefix(
      PartitionState state, long end, long lastEpoch, long leaderEpoch) {
    return new PartitionState(
        state.topicId(),
        state.leader(),
        state.leaderEpoch(),
        state.isr(),
        state.elr(),
        state.controllerEpoch(),
        state.nonce(),
        null,
        new CommonPrefix(end, lastEpoch, leaderEpoch),
        null);
  }

  /**
   * Tells the replica that, according to node 2's report in ZooKeeper, {@code committed} records
   * are committed.
   */
  private static Driver reported(Driver replica, long committed) {
    replica.core.commitsReported(Map.of(N2, new OffsetAndEpoch(committed, 2)));
    return replica;
  }

  /**
   * Makes node 1 follow node 2 in epoch 3. Node 1 receives a fetch from node 2, but its own fetches
   * fail for {@code ms} milliseconds.
   */
  private static Driver failingToFetch(long ms) {
    return failing(following().fetchedBy(M2, 1, 70, 2), ms);
  }

  private static Driver following() {
    return elected(2, withElr(state(N2, 3, M2), M1, M3), M1, M2, M3);
  }

  private static Driver failing(Driver follower, long ms) {
    return follower
        .turn(new ReplicaEvent.FetchFailed(1))
        .pass(ms)
        .turn(new ReplicaEvent.FetchFailed(2));
  }

  /**
   * Elects node 1 and lets the other nodes report their logs. The partition state says that the
   * first {@code committed} records are committed. Node 2 has 70 records. If {@code committed} is
   * 0, node 3 has 50 records, like node 1. Otherwise node 3 has 55.
   */
  private static Driver compared(Driver replica, Member second, long committed) {
    PartitionState state =
        new PartitionState(
            Fixtures.TOPIC_ID,
            N1,
            4,
            List.of(M1),
            List.of(second, M3),
            1,
            new Nonce("test", 4),
            null,
            committed == 0 ? CommonPrefix.EMPTY : new CommonPrefix(committed, 2, 2),
            null);
    Metadata elected = metadata(M1, new VersionedState(state, 2), M1, second, M3);
    return replica
        .turn(new ReplicaEvent.MetadataReceived(elected))
        .fetchedBy(second, 1, 70, 2)
        .fetchedBy(M3, 1, committed == 0 ? 50 : 55, 2);
  }

  private static RecoveredLog fiftyRecords() {
    EpochHistory epochs = EpochHistory.recover(List.of(new OffsetAndEpoch(0, 2)), List.of(), 50);
    return new RecoveredLog(0, 50, 50, 0, epochs, new ProducerState(1, 1), 2);
  }

  private static RecoveredLog emptyLog() {
    EpochHistory none = EpochHistory.recover(List.of(), List.of(), 0);
    return new RecoveredLog(0, 0, 0, 0, none, new ProducerState(1, 1), 2);
  }
}
