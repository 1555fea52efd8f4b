package io.rvi.isr.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CatchUpPaceTest {
  private static final long LEADER_END = 1_000_000;

  private final CatchUpPace pace = new CatchUpPace();
  private long nowMs = 5_000;
  private long stored = 7;
  private long end = LEADER_END;

  @Test
  void shouldRestForAMomentWhileProducersAppend() {
    rounds(20, 1_000, 300);

    assertThat(pace.isRested(nowMs, end, nowMs)).isFalse();
    assertThat(pace.isRested(nowMs, end + 100, nowMs + 1)).isTrue();
  }

  @Test
  void shouldGoOnAtOnceWhileNextToNothingIsAppended() {
    rounds(20, 1_000, 10);

    assertThat(pace.isRested(nowMs, end, nowMs)).isTrue();
  }

  @Test
  void shouldForgetAppendsThatAreLongPast() {
    rounds(200, 1_000, 300);
    assertThat(pace.isRested(nowMs, end, nowMs)).isFalse();

    rounds(200, 1_000, 0);

    assertThat(pace.isRested(nowMs, end, nowMs)).isTrue();
  }

  /**
   * A leader normally delays its fetch responses to a follower that is catching up. It must stop
   * when the follower gains too slowly, or the follower might never catch up with fast producers.
   */
  @Test
  void shouldNotRestWhenItWouldGainTooLittle() {
    rounds(20, 1_000, 790);
    assertThat(pace.isRested(nowMs, end, nowMs)).isFalse();

    rounds(200, 1_000, 810);
    assertThat(pace.isRested(nowMs, end, nowMs)).isTrue();
  }

  /**
   * Simulates {@code count} fetches. In each one, the follower's log grows by {@code storedEach}
   * and the leader's log grows by {@code appendedEach}.
   */
  private void rounds(int count, long storedEach, long appendedEach) {
    for (int i = 0; i < count; i++) {
      nowMs += 3;
      stored += storedEach;
      end += appendedEach;
      pace.fetched(stored, end, nowMs);
    }
  }
}
