package io.rvi.bench.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.link.Delay;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RoundTripTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.5ms                  | 0.75ms
          125us                  | 0.063ms
          15e-1 ms               | 0.75ms
          .2s                    | 100ms
          0                      | 0
          uniform(2ms, 1_000ms)  | uniform(1ms, 500ms)
          lognormal(20ms, 0.6)   | lognormal(10ms, 0.6)
          lognormal(1ms , 5e-1)  | lognormal(0.5ms , 5e-1)
          """)
  void shouldGiveEachDirectionHalfOfEveryDuration(String roundTrip, String eachWay) {
    assertThat(RoundTrip.eachWay(roundTrip)).isEqualTo(eachWay);
    assertThat(Delay.parse(RoundTrip.eachWay(RoundTrip.of(eachWay))))
        .isEqualTo(Delay.parse(eachWay));
  }
}
