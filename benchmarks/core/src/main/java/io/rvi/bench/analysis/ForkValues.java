package io.rvi.bench.analysis;

import io.rvi.bench.figure.UnitScale;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * A latency or a throughput in each fork or repetition, which a comparison of two runs resamples.
 *
 * @param values positive values; empty if the forks have no usable values of their own
 */
public record ForkValues(List<Double> values, String unit, boolean isRate) {
  /** Collects the values. If one is not positive, none is kept. */
  public static ForkValues of(DoubleStream values, String unit, boolean isRate) {
    List<Double> all = values.boxed().toList();
    return new ForkValues(all.stream().allMatch(one -> one > 0) ? all : List.of(), unit, isRate);
  }

  /** Returns the values in a compatible unit. */
  public double[] in(String other) {
    double factor = UnitScale.factor(unit, other).orElseThrow();
    return values.stream().mapToDouble(value -> value * factor).toArray();
  }
}
