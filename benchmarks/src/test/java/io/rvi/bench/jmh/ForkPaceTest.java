package io.rvi.bench.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.internal.engine.TimeRange;
import io.rvi.bench.internal.experiments.jmh.Combination;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the correction of an estimate from finished forks. */
final class ForkPaceTest {
  private static final Combination SHORT = new Combination("short", Map.of(), List.of(), 3);
  private static final Combination LONG = new Combination("long", Map.of(), List.of(), 2);

  private final ForkPace pace =
      new ForkPace(
          Map.of(SHORT, TimeRange.ofStarts(100), LONG, TimeRange.ofStarts(400)),
          Combination::forks);

  @Test
  void shouldCorrectNothingBeforeAForkHasFinished() {
    pace.began(SHORT, Duration.ofSeconds(10));

    assertThat(pace.total()).isEmpty();
  }

  @Test
  void shouldApplyThePaceOfTheFirstForkToAllOthers() {
    pace.began(SHORT, Duration.ofSeconds(10));
    pace.began(SHORT, Duration.ofSeconds(60));

    assertThat(pace.total()).contains(Duration.ofSeconds(10 + 3 * 50 + 2 * 200));
  }

  @Test
  void shouldPreferACombinationsOwnForksToThePace() {
    for (int fork = 0; fork < 3; fork++) {
      pace.began(SHORT, Duration.ofSeconds(50L * fork));
    }
    pace.began(LONG, Duration.ofSeconds(150));
    pace.began(LONG, Duration.ofSeconds(750));

    assertThat(pace.total()).contains(Duration.ofSeconds(150 + 2 * 600));
  }
}
