package io.rvi.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a figure is rounded the way a reader would round its stored decimal value. */
final class CitedFigureTest {
  @ParameterizedTest
  @CsvSource({
    "0.6595, 0.660",
    "1.005, 1.01",
    "0.65949, 0.659",
    "-1.005, -1.01",
    "694.5, 695",
    "30089.4, 30089",
    "1e10, 10000000000",
    "0, 0",
    "1.2, 1.20",
    "0.5, 0.5",
    "3, 3"
  })
  void shouldRoundDecimalTiesAwayFromZero(double value, String shown) {
    FigureId id = FigureId.parse("latency/isr-n3-none-1024/append.response.p50");
    CitedFigure figure = new CitedFigure(id, value, value, value, false, 6, "ms", "");

    assertThat(figure.shortText()).isEqualTo(shown + " ms");
    assertThat(figure.shortInterval()).isEqualTo(shown + " to " + shown);
  }
}
