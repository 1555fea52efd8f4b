package io.rvi.bench.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Steal time from the kernel's counters. */
final class CpuTicksTest {
  @Test
  void shouldGiveTheStolenShareWithoutCountingGuestTimeTwice() {
    CpuTicks before = CpuTicks.parse("cpu  100 0 50 1000 5 0 7 20 30 0");
    CpuTicks after = CpuTicks.parse("cpu  140 0 60 1125 5 0 7 45 70 0");

    assertThat(after.since(before)).isEqualTo(new CpuTicks(25, 200));
    assertThat(after.since(before).stolenShare()).isEqualTo(0.125);
  }

  @Test
  void shouldSeeNoStealWhereTheKernelDoesNotCountIt() {
    assertThat(CpuTicks.parse("cpu 1 2 3 4").stolenShare()).isZero();
    assertThat(CpuTicks.parse("")).isEqualTo(CpuTicks.ZERO);
  }
}
