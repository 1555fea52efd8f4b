package io.rvi.bench.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks how CPU steal time is computed from the kernel's counters. */
final class CpuTicksTest {
  @Test
  void shouldGiveTheStolenShareWithoutCountingGuestTimeTwice() {
    CpuTicks before = CpuTicks.parse("cpu  100 0 50 1000 5 0 7 20 30 0");
    CpuTicks after = CpuTicks.parse("cpu  140 0 60 1115 15 0 7 45 70 0");

    assertThat(after.since(before)).isEqualTo(new CpuTicks(25, 50, 10, 200));
    assertThat(after.since(before).stolenShare()).isEqualTo(0.125);
  }

  @Test
  void shouldSeeNoStealWhereTheKernelDoesNotCountIt() {
    assertThat(CpuTicks.parse("cpu 1 2 3 4").stolenShare()).isZero();
    assertThat(CpuTicks.parse("")).isEqualTo(CpuTicks.ZERO);
  }

  @Test
  void shouldCountOnlyThePermittedCpus() {
    List<String> stat =
        List.of(
            "cpu  7 0 0 70 0 0 0 700",
            "cpu0 1 0 0 10 0 0 0 100",
            "cpu1 2 0 0 20 0 0 0 200",
            "cpu2 4 0 0 40 0 0 0 400",
            "intr 5");

    assertThat(CpuTicks.parse(stat, "0,2")).isEqualTo(new CpuTicks(500, 5, 0, 555));
    assertThat(CpuTicks.parse(stat, "1-2")).isEqualTo(new CpuTicks(600, 6, 0, 666));
    assertThat(CpuTicks.parse(stat, "8-9")).isEqualTo(new CpuTicks(700, 7, 0, 777));
  }
}
