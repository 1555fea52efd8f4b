package io.rvi.bench.internal.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.experiment.Shape;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which rounds are repeated. */
final class StealBudgetTest {
  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final Shape FIXED = new Shape(3_000, ROUND, ROUND, ROUND, ROUND, 0);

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

  @Test
  void shouldRepeatForAsLongAsAWarmUpMayLastIfTheP99IsPooled() {
    Shape tooShort = new Shape(450, ROUND, ROUND, ROUND, ROUND, 0);
    StealBudget pooled = StealBudget.of(tooShort.warmingUpTo(Duration.ofMinutes(12)));

    assertThat(StealBudget.of(tooShort).repeats(1, ROUND)).isFalse();
    assertThat(pooled.repeats(1, Duration.ofMinutes(12))).isTrue();
    assertThat(pooled.repeats(1, ROUND)).isFalse();
  }
}
