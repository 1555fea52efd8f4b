package io.rvi.bench.figure;

import java.util.Map;
import java.util.OptionalDouble;

/**
 * Converts between the units of figures. In older bundles, JMH's {@code -tu} option determined the
 * units.
 */
public final class UnitScale {
  private static final Map<String, Double> NANOSECONDS =
      Map.of(
          "ns", 1.0, "us", 1e3, "ms", 1e6, "s", 1e9, "min", 60e9, "hr", 3_600e9, "day", 86_400e9);

  private UnitScale() {}

  /**
   * Returns the factor that converts a value from one unit to another, or empty if the units
   * measure different things.
   */
  public static OptionalDouble factor(String from, String to) {
    if (from.equals(to)) {
      return OptionalDouble.of(1);
    }
    int slash = from.indexOf('/');
    if (slash >= 0 && to.startsWith(from.substring(0, slash + 1))) {
      return factor(to.substring(slash + 1), from.substring(slash + 1));
    }
    Double over = NANOSECONDS.get(from);
    Double under = NANOSECONDS.get(to);
    return over == null || under == null ? OptionalDouble.empty() : OptionalDouble.of(over / under);
  }
}
