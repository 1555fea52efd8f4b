package io.rvi.bench.figure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a figure is rounded and worded the way a reader would expect. */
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
    CitedFigure figure = new CitedFigure(id, new Figure(value, "ms", value, value, false, 6, ""));

    assertThat(figure.shortText()).isEqualTo(shown + " ms");
    assertThat(figure.shortInterval()).isEqualTo(shown + " to " + shown);
  }

  @ParameterizedTest
  @CsvSource({
    "1, kills, 1 crash",
    "2, kills, 2 crashes",
    "0, crashes, 0 crashes",
    "1, losses, 1 disk loss",
    "1, records in 100 ms, 1 record in 100 ms",
    "1, records/s, 1 records/s",
    "1, ms, 1 ms"
  })
  void shouldFitTheUnitToTheCount(double value, String unit, String shown) {
    CitedFigure figure = CitedFigure.of(FigureId.parse("a/b/c"), value, unit);

    assertThat(figure.shortText(new FigureUnit(unit))).isEqualTo(shown);
  }
}
