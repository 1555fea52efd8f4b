package io.rvi.raft.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Tests how long {@code Turns} makes each caller wait, given a burst size and a minimum spacing.
 */
final class TurnsTest {
  private static final Duration SPACING = Duration.ofNanos(10);

  /** A start time so close to the maximum that the clock overflows during each test. */
  private final long start = Long.MAX_VALUE - SPACING.toNanos();

  private final Turns turns = new Turns(SPACING, 3, start);

  @Test
  void shouldSpaceTheTurnsAfterABurstAndAllowOnlyOneBurstAfterAnyPause() {
    assertThat(waits(start, 6)).containsExactly(0, 0, 0, 10, 20, 30);
    assertThat(waits(start + 25, 1)).containsExactly(15);
    assertThat(waits(start + 1_000, 4)).containsExactly(0, 0, 0, 10);
  }

  @Test
  void shouldNeverDelayACallerThatKeepsTheSpacing() {
    for (int i = 0; i < 100; i++) {
      assertThat(turns.take(start + i * SPACING.toNanos())).isZero();
    }
  }

  private long[] waits(long now, int count) {
    return LongStream.range(0, count).map(i -> turns.take(now).toNanos()).toArray();
  }
}
