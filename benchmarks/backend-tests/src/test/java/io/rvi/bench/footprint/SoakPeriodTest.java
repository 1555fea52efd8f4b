package io.rvi.bench.footprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.load.Outcome;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the checks that run at the end of a soak. */
final class SoakPeriodTest {
  @ParameterizedTest
  @CsvSource({
    "109, 91, 119, COMMITTED, ''",
    "111, 100, 100, COMMITTED, mean heap",
    "100, 111, 100, COMMITTED, peak disk",
    "100, 100, 121, COMMITTED, last median",
    "100, 100, 100, NOT_COMMITTED, 2 of 3"
  })
  void shouldCompareWithTheSecondPeriod(
      long heap, long disk, long latency, Outcome outcome, String failure) {
    List<SoakPeriod> periods =
        List.of(
            period(1, 1, 999, Outcome.COMMITTED),
            period(100, 100, 100, Outcome.COMMITTED),
            period(heap, disk, latency, outcome));

    assertThat(SoakPeriod.checks(periods, 3))
        .filteredOn(check -> !check.holds())
        .hasSize(failure.isEmpty() ? 0 : 1)
        .allMatch(check -> check.text().startsWith(failure));
  }

  private static SoakPeriod period(long heap, long disk, long latency, Outcome outcome) {
    SoakPeriod period = new SoakPeriod();
    period.heap(heap);
    period.disk(1);
    period.disk(disk);
    period.latency(latency);
    period.ended(outcome);
    return period;
  }
}
