package io.rvi.bench.os;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how a timed wait is split into shorter steps, without measuring real time. */
final class TimedWaitsTest {
  /** Simulates macOS, which lengthens a wait by a quarter or an eighth, depending on QoS tier. */
  @ParameterizedTest
  @ValueSource(ints = {4, 8})
  void shouldEndOnTimeInAFewStepsAlthoughEachWaitIsLengthened(int divisor) {
    for (long waitNs = 1; waitNs < 1_000_000_000; waitNs *= 3) {
      long leftNs = waitNs;
      for (int step = 0; step < 6 && leftNs > 0; step++) {
        long askedNs = TimedWaits.stepNs(leftNs, false);
        leftNs -= askedNs + Math.min(1_000_000, askedNs / divisor);
      }
      assertThat(-leftNs).as("overrun of %d ns", waitNs).isBetween(0L, 25_000L);
    }
  }

  @Test
  void shouldWakeOnlyOnceWhereTimersAreExact() {
    assertThat(TimedWaits.stepNs(10_000_000, true)).isEqualTo(10_000_000);
  }

  @Test
  void shouldStopParkingAndKeepAnInterrupt() {
    Thread.currentThread().interrupt();
    TimedWaits.parkUntil(System.nanoTime() + Long.MAX_VALUE / 2);
    assertThat(Thread.interrupted()).isTrue();
  }
}
