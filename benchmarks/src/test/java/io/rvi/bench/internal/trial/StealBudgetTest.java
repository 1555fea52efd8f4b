package io.rvi.bench.internal.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.LoadConditions;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.SampleLoads;
import io.rvi.bench.experiment.Shape;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which rounds are repeated. */
final class StealBudgetTest {
  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final Shape FIXED = new Shape(100, ROUND, ROUND, ROUND, ROUND, 0);

  @Test
  void shouldRepeatOnlyDisturbedRoundsAndOnlyWhileItLasts() {
    StealBudget budget = new StealBudget(ROUND.multipliedBy(2));

    assertThat(Stream.of(0.0, 0.05, 0.06, 0.01, 0.5, 0.5).map(one -> budget.repeats(one, ROUND)))
        .containsExactly(false, false, true, false, true, false);
  }

  @Test
  void shouldRepeatNothingAfterAFixedWarmUpAndAtMostOneMinuteOtherwise() {
    StealBudget automatic = StealBudget.of(FIXED.warmingUpTo(Duration.ofHours(1)));

    assertThat(StealBudget.of(FIXED).repeats(1, ROUND)).isFalse();
    assertThat(automatic.repeats(1, Duration.ofMinutes(1))).isTrue();
    assertThat(automatic.repeats(1, ROUND)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"450, 10, 0.05, 30", "450, 10, 0.06, 1", "450, 6, 0.05, 1", "3000, 10, 0.05, 1"})
  void shouldWaitLongerOnlyToProtectAPooledP99(
      int operations, int repetitions, double stolenEarlier, int minutes) {
    Shape fixed = new Shape(operations, ROUND, ROUND, ROUND, ROUND, 0);
    LoadConditions conditions =
        new LoadConditions(
            1_000,
            true,
            null,
            null,
            0L,
            List.of(),
            null,
            2,
            null,
            new LoadConditions.Steal(stolenEarlier, 0));
    LoadFinding load = SampleLoads.with(SampleLoads.late(0, 0), Map.of("conditions", conditions));
    List<CellFinding> earlier = List.of(new CellFinding("cell", 0, load, null, null, null));
    StealBudget budget =
        StealBudget.of(fixed.warmingUpTo(Duration.ofHours(1)), repetitions, earlier);

    assertThat(budget.repeats(1, Duration.ofMinutes(minutes))).isTrue();
    assertThat(budget.repeats(1, ROUND)).isFalse();
    assertThat(StealBudget.of(fixed, repetitions, earlier).repeats(1, ROUND)).isFalse();
  }
}
