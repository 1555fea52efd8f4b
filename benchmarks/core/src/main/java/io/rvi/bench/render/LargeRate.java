package io.rvi.bench.render;

import io.rvi.bench.figure.CitedFigure;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * Rounds rates of five or more digits to three significant digits, so that text and charts do not
 * overstate their precision.
 */
public final class LargeRate {
  private static final double LEAST = 10_000;

  private LargeRate() {}

  /**
   * Returns the rounded rate, or empty if the figure is not a large rate. A lower bound is rounded
   * down.
   */
  static Optional<Long> of(CitedFigure figure) {
    RoundingMode mode = figure.atLeast() ? RoundingMode.FLOOR : RoundingMode.HALF_UP;
    return Optional.ofNullable(figure.value())
        .filter(value -> value >= LEAST && figure.unit().endsWith("/s"))
        .map(value -> round(value, mode));
  }

  /**
   * Returns a figure's interval for a table. That of a large rate is rounded outwards, because the
   * rounded rate could otherwise lie outside it.
   */
  public static String interval(CitedFigure figure) {
    Double low = figure.low();
    Double high = figure.high();
    if (low == null || high == null || of(figure).isEmpty()) {
      return figure.shortInterval();
    }
    return figure
        .intervalKind()
        .brief(round(low, RoundingMode.FLOOR) + " to " + round(high, RoundingMode.CEILING));
  }

  private static long round(double value, RoundingMode mode) {
    return BigDecimal.valueOf(value).round(new MathContext(3, mode)).longValue();
  }
}
