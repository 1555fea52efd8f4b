package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks how long a baseline is measured beside a load. */
final class BaselineLoadTest {
  @ParameterizedTest
  @CsvSource({
    "300, 10, 10",
    "20000, 60, 60",
    "1000, 3600, 60",
    "20000, 1800, 3",
    "8, 420, 400",
    "1, 86400, 60"
  })
  void shouldCapItsTimeAndItsAppends(int rate, int loadSeconds, int baselineSeconds) {
    LoadSpec load =
        LoadSpec.builder(rate)
            .warmUp(Duration.ofMillis(400))
            .measured(Duration.ofSeconds(loadSeconds))
            .lossRecords(0)
            .build();

    LoadSpec baseline = Loads.forBaseline(load);

    assertThat(baseline.measured()).hasSeconds(baselineSeconds);
    assertThat(baseline.warmUp()).isEqualTo(load.warmUp());
  }
}
