package io.rvi.bench.render;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A chart axis: maps values to positions from 0 to 1 and holds the ticks to draw.
 *
 * @param low the value at position 0
 * @param high the value at position 1, above {@code low}
 * @param isLog whether the axis is logarithmic, in which case both ends are above 0
 * @param ticks the positions of the grid lines and their labels
 */
record Scale(double low, double high, boolean isLog, List<Tick> ticks) {
  /** A labelled value on the axis. */
  record Tick(double value, String label) {
    /**
     * Creates a tick for a value. Large numbers are abbreviated so that they fit beside a vertical
     * axis.
     */
    static Tick of(double value) {
      int dropped = value >= 1e6 ? 6 : value >= 1e4 ? 3 : 0;
      BigDecimal number = new BigDecimal(value, MathContext.DECIMAL32).movePointLeft(dropped);
      String suffix = dropped == 6 ? "M" : dropped == 3 ? "k" : "";
      return new Tick(value, number.stripTrailingZeros().toPlainString() + suffix);
    }
  }

  /**
   * A logarithmic axis that covers the positive values. It has ticks at 1, 2 and 5 times each power
   * of ten, or only at the powers of ten if the range is wide.
   */
  static Scale log(Collection<Double> values) {
    double low = values.stream().filter(one -> one > 0).min(Double::compare).orElse(1.0) / 1.8;
    double high = Collections.max(values) * 1.5;
    List<Tick> ticks = new ArrayList<>();
    for (int power = (int) Math.floor(Math.log10(low)); power <= Math.log10(high); power++) {
      for (int factor : high / low > 5_000 ? List.of(1) : List.of(1, 2, 5)) {
        ticks.add(Tick.of(factor * Math.pow(10, power)));
      }
    }
    ticks.removeIf(tick -> tick.value() < low || tick.value() > high);
    return new Scale(low, high, true, ticks);
  }

  /** A linear axis from 0 to at least {@code most}, in steps of 1, 2 or 5 times a power of ten. */
  static Scale linear(double most, boolean isCount, int stepsMax) {
    double step = step(Math.max(most / stepsMax, isCount ? 1 : 1e-9));
    int count = Math.max(1, (int) Math.ceil(most / step - 1e-9));
    return new Scale(
        0,
        count * step,
        false,
        IntStream.rangeClosed(0, count).mapToObj(i -> Tick.of(i * step)).toList());
  }

  /** An axis from the lowest to the highest tick. At least two ticks must differ in value. */
  static Scale of(List<Tick> places, boolean isLog) {
    List<Tick> ticks =
        places.stream().distinct().sorted(Comparator.comparingDouble(Tick::value)).toList();
    return new Scale(ticks.get(0).value(), ticks.get(ticks.size() - 1).value(), isLog, ticks);
  }

  private static double step(double least) {
    double power = Math.pow(10, Math.floor(Math.log10(least)));
    for (int factor : new int[] {1, 2, 5}) {
      if (factor * power >= least * (1 - 1e-9)) {
        return factor * power;
      }
    }
    return 10 * power;
  }

  /** The position of a value, from 0 to 1. Values outside the axis are clamped to its ends. */
  double at(double value) {
    double share =
        isLog
            ? Math.log10(Math.max(value, low) / low) / Math.log10(high / low)
            : (value - low) / (high - low);
    return Math.min(1, Math.max(0, share));
  }
}
