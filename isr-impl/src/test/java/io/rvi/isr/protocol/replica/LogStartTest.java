package io.rvi.isr.protocol.replica;

import static io.rvi.isr.protocol.Fixtures.M1;
import static io.rvi.isr.protocol.Fixtures.M2;
import static io.rvi.isr.protocol.Fixtures.M3;
import static io.rvi.isr.protocol.Fixtures.N1;
import static io.rvi.isr.protocol.Fixtures.batch;
import static io.rvi.isr.protocol.Fixtures.config;
import static io.rvi.isr.protocol.Fixtures.metadata;
import static io.rvi.isr.protocol.Fixtures.state;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.isr.protocol.EpochHistory;
import io.rvi.isr.protocol.FetchError;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.FetchResponse;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.ProduceError;
import io.rvi.isr.protocol.ProducerState;
import io.rvi.isr.protocol.RecoveredLog;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.VersionedState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how replicas behave when retention deletes old records (rule R20). */
final class LogStartTest {
  private static final ReplicaConfig CONFIG = config(1, Flush.NONE);

  /**
   * Returns a leader of epoch 4 that has records of epochs 1 and 3. The first five records are
   * committed.
   */
  private static Driver leader() {
    return new Driver(M1, log(5, 7, entry(0, 1), entry(4, 3)), CONFIG).lead(4, M1, M2);
  }

  private static OffsetAndEpoch entry(long offset, long epoch) {
    return new OffsetAndEpoch(offset, epoch);
  }

  private static RecoveredLog log(long highWatermark, long end, OffsetAndEpoch... epochs) {
    return new RecoveredLog(
        0,
        end,
        end,
        highWatermark,
        EpochHistory.recover(List.of(epochs), List.of(), end),
        new ProducerState(5, 10),
        EpochHistory.NO_EPOCH);
  }

  private static Driver following(RecoveredLog log) {
    VersionedState state = new VersionedState(state(N1, 4, M1, M3), 1);
    return new Driver(M2, log, CONFIG)
        .turn(new ReplicaEvent.MetadataReceived(metadata(M2, state, M1, M2, M3)));
  }

  /** Delivers the follower's fetch to the leader, and the response to the follower. */
  private static FetchResponse exchange(Driver leader, Driver follower) {
    FetchRequest fetch = follower.only(ReplicaEffect.SendFetch.class).request();
    leader.turn(new ReplicaEvent.FetchReceived(1, fetch));
    ReplicaEffect.AnswerFetch answer = leader.only(ReplicaEffect.AnswerFetch.class);
    follower.turn(new ReplicaEvent.FetchAnswered(answer.head()));
    return answer.head();
  }

  @Test
  void shouldDeleteNothingThatIsNotCommitted() {
    Driver leader = leader();

    leader.turn(new ReplicaEvent.RecordsExpired(6));
    assertThat(leader.all(ReplicaEffect.DeleteBefore.class)).isEmpty();

    leader.turn(new ReplicaEvent.RecordsExpired(5));
    assertThat(leader.only(ReplicaEffect.DeleteBefore.class).offset()).isEqualTo(5);
  }

  @Test
  void shouldLetAnEmptyFollowerBeginWhereTheLeadersLogDoes() {
    // given
    Driver leader = leader().turn(new ReplicaEvent.RecordsExpired(5));
    Driver follower = following(RecoveredLog.empty(CONFIG));

    // when
    FetchResponse answer = exchange(leader, follower);

    // then the follower restarts its log at the leader's log start, and learns the epoch of the
    // preceding record, which its next fetch needs
    assertThat(answer.error()).isEqualTo(FetchError.BEHIND_LOG_START);
    assertThat(follower.only(ReplicaEffect.RestartAt.class).position()).isEqualTo(entry(5, 3));
    assertThat(follower.core.status().highWatermark()).isEqualTo(5);
    FetchRequest next = follower.only(ReplicaEffect.SendFetch.class).request();
    assertThat(next.fetchOffset()).isEqualTo(5);
    assertThat(next.lastFetchedEpoch()).isEqualTo(3);
    leader.turn(new ReplicaEvent.FetchReceived(2, next));
    assertThat(leader.only(ReplicaEffect.AnswerFetch.class).head().diverging()).isNull();
  }

  @Test
  void shouldRestartAFollowerThatIsLongerButDepartsBeforeTheStart() {
    // given records of epoch 2 that were never committed, from offset 3 on
    Driver leader = leader().turn(new ReplicaEvent.RecordsExpired(5));
    Driver follower = following(log(3, 9, entry(0, 1), entry(3, 2)));

    // when, then
    assertThat(exchange(leader, follower).error()).isEqualTo(FetchError.BEHIND_LOG_START);
    assertThat(follower.only(ReplicaEffect.RestartAt.class).position()).isEqualTo(entry(5, 3));
    assertThat(follower.core.status().logEnd()).isEqualTo(5);
  }

  @Test
  void shouldNotCountAFollowerThatLacksWhatIsDeleted() {
    // given
    Driver leader = leader().turn(new ReplicaEvent.RecordsExpired(5));
    leader.produce(9, batch(7, 0, 1));

    // when
    leader.fetchedBy(M2, 1, 4, 1);

    // then
    assertThat(leader.core.status().highWatermark()).isEqualTo(5);
    assertThat(leader.all(ReplicaEffect.AnswerProduce.class)).isEmpty();
  }

  @Test
  void shouldHaltRatherThanGiveUpCommittedRecordsThatTheLeaderLacks() {
    // given
    Driver leader = leader().turn(new ReplicaEvent.RecordsExpired(5));
    Driver follower = following(log(8, 9, entry(0, 1), entry(3, 2)));

    // when
    exchange(leader, follower);

    // then
    assertThat(follower.all(ReplicaEffect.RestartAt.class)).isEmpty();
    assertThat(follower.only(ReplicaEffect.Halted.class).reason())
        .contains("offset 5")
        .contains("high watermark 8");
  }

  @Test
  void shouldTakeAProducerThatItHasForgottenOnlyWithANewEpochAndABatchThatItCannotHave() {
    // given a new leader whose log starts after all the records of producer 7
    Driver follower = following(RecoveredLog.empty(CONFIG));
    exchange(leader().turn(new ReplicaEvent.RecordsExpired(5)), follower);
    follower.lead(5, M2);

    // when, then
    follower.produce(1, batch(7, 0, 1));
    assertThat(follower.only(ReplicaEffect.AnswerProduce.class))
        .isEqualTo(new ReplicaEffect.AnswerProduce(1, ProduceError.UNKNOWN_PRODUCER, 5, -1));
    follower.turn(new ReplicaEvent.Produce(2, batch(7, 3, 1), 5, 99_999));
    assertThat(follower.only(ReplicaEffect.AnswerProduce.class).error())
        .isEqualTo(ProduceError.OUT_OF_ORDER_SEQUENCE);
    follower.turn(new ReplicaEvent.Produce(3, batch(7, 0, 1), 5, 99_999));
    assertThat(follower.only(ReplicaEffect.AnswerProduce.class).baseOffset()).isEqualTo(5);
  }
}
