package io.rvi.bench.analysis;

import io.rvi.bench.stats.Bootstrap;
import io.rvi.bench.stats.Comparison;
import io.rvi.bench.stats.Interval;
import io.rvi.bench.stats.RankInterval;
import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Computes intervals that keep their confidence level with fewer than ten repetitions, where a
 * plain bootstrap is too narrow.
 */
public final class FewRepetitions {
  private static final double UPPER_QUANTILE = 0.975;

  private FewRepetitions() {}

  /**
   * Returns a bootstrap for this many repetitions. With few repetitions, its interval is widened by
   * the ratio of Student's t interval to the normal interval.
   */
  static Bootstrap bootstrap(long seed, int repetitions) {
    if (repetitions >= LoadFigures.FORKS_FOR_INTERVAL) {
      return new Bootstrap(seed);
    }
    double deviations = Math.sqrt(repetitions / (repetitions - 1.0)) * student(repetitions - 1);
    return new Bootstrap(
        seed, new NormalDistribution(null, 0, 1).cumulativeProbability(-deviations));
  }

  /**
   * Returns the confidence interval of a median. With enough values, the interval is based on
   * ranks. Otherwise it is Student's t interval of the logarithms, which assumes multiplicative
   * noise. If any value is not positive, the values themselves are used instead of their
   * logarithms.
   */
  static Interval median(double[] values, double median) {
    int count = values.length;
    double[] sorted = Arrays.stream(values).sorted().toArray();
    if (count >= LoadFigures.FORKS_FOR_RANKS) {
      int low = (int) RankInterval.of(count, 0.5).low();
      return new Interval(sorted[low - 1], median, sorted[count - low]);
    }
    boolean arePositive = sorted[0] > 0;
    double[] scaled = arePositive ? Arrays.stream(sorted).map(Math::log).toArray() : sorted;
    DoubleUnaryOperator back = arePositive ? PairedRatio::exp : PairedRatio::rounded;
    double mean = StatUtils.mean(scaled);
    double margin = meanMargin(scaled);
    return new Interval(
        Math.min(median, back.applyAsDouble(mean - margin)),
        median,
        Math.max(median, back.applyAsDouble(mean + margin)));
  }

  /**
   * Returns the ratio of two independent medians. With few values, its interval is Student's t
   * interval of the logarithms, extended if necessary to include the ratio.
   */
  public static Comparison compare(double[] over, double[] under, long seed) {
    Comparison plain = Comparison.of(over, under, Comparison.DEFAULT_BAND, seed);
    if (Math.min(over.length, under.length) >= LoadFigures.FORKS_FOR_INTERVAL) {
      return plain;
    }
    double[] one = Arrays.stream(over).map(Math::log).toArray();
    double[] other = Arrays.stream(under).map(Math::log).toArray();
    double difference = StatUtils.mean(one) - StatUtils.mean(other);
    // Using the smaller sample's degrees of freedom is conservative for any two variances.
    double margin =
        student(Math.min(one.length, other.length) - 1)
            * Math.sqrt(
                StatUtils.variance(one) / one.length + StatUtils.variance(other) / other.length);
    double ratio = plain.ratio().estimate();
    return new Comparison(
        new Interval(
            Math.min(ratio, PairedRatio.exp(difference - margin)),
            ratio,
            Math.max(ratio, PairedRatio.exp(difference + margin))),
        plain.band(),
        plain.a12());
  }

  /** Returns the half-width of the 95% Student's t interval around the mean of the values. */
  public static double meanMargin(double[] values) {
    return student(values.length - 1) * Math.sqrt(StatUtils.variance(values) / values.length);
  }

  /** Returns the half-width of a 95% Student's t interval, in standard errors. */
  public static double student(int degrees) {
    return new TDistribution(null, degrees).inverseCumulativeProbability(UPPER_QUANTILE);
  }
}
