package io.rvi.bench.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.load.Percentile;
import io.rvi.bench.stats.Mark;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class CpuDemandTest {
  private static final long TEN_SECONDS_NS = 10_000_000_000L;

  @Test
  void shouldCountWhatTheHypervisorTakesAsBusy() {
    assertThat(CpuDemand.of(conditions(1.02))).containsExactly(new CpuDemand(1.53, 1.4, 2));
    assertThat(ConditionMarks.warnings(conditions(1.02)))
        .extracting(Warning::mark)
        .containsExactly(Mark.CPU_STARVED);
  }

  @Test
  void shouldJudgeAnOlderLoadAsItWasJudged() {
    assertThat(CpuDemand.of(conditions(null))).containsExactly(new CpuDemand(1.44, 1.4, 2));
    assertThat(ConditionMarks.warnings(conditions(null))).isEmpty();
  }

  @Test
  void shouldTakeThePressureFromTheNearerLimit() {
    assertThat(new CpuDemand(0.75, 0.5, 2).pressure()).isEqualTo(0.5);
    assertThat(new CpuDemand(0.75, 3, 2).pressure()).isEqualTo(1.5);
  }

  @Test
  void shouldMarkOnlyTheTailIfMostRoundsHadEnoughCpuTime() {
    assertThat(ConditionMarks.ofConditions(load(0.7), 0.5)).isEmpty();
    assertThat(ConditionMarks.ofConditions(load(0.7), 0.99)).containsExactly(Mark.CPU_STARVED);
    assertThat(ConditionMarks.ofConditions(load(1.02), 0.5)).containsExactly(Mark.CPU_STARVED);
  }

  @Test
  void shouldJudgeLoadsThatTookTurnsTogetherUnlessOneMissedItsRate() {
    LoadFinding within = load(null);
    LoadFinding missed = load(1.02).toBuilder().saturated(true).build();

    assertThat(ConditionMarks.ofAnyStarved(List.of(within, load(1.02)), 0.5))
        .containsExactly(Mark.CPU_STARVED);
    assertThat(ConditionMarks.ofAnyStarved(List.of(within, missed), 0.5)).isEmpty();
  }

  private static LoadFinding load(@Nullable Double medianPressure) {
    return LoadFinding.builder(
            Percentile.unmeasured(0.5), Percentile.unmeasured(0.99), Percentile.unmeasured(0.999))
        .conditions(conditions(medianPressure))
        .build();
  }

  /** The load takes 72% of two cores and the hypervisor 4.5%, each just within its own limit. */
  private static LoadConditions conditions(@Nullable Double medianPressure) {
    return new LoadConditions(
        TEN_SECONDS_NS,
        true,
        null,
        null,
        0L,
        List.of(),
        List.of(new ProcessorUse(JvmPauses.HARNESS, 14_400_000_000L, 14_000_000_000L)),
        2,
        null,
        new LoadConditions.Steal(
            0.045, 0, new LoadConditions.Ticks(90, 1_440, 0, null), medianPressure));
  }
}
