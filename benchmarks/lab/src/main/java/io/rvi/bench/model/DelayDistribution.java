package io.rvi.bench.model;

import java.util.Arrays;
import org.apache.commons.math3.analysis.UnivariateFunction;
import org.apache.commons.math3.analysis.interpolation.LinearInterpolator;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.distribution.RealDistribution;

/**
 * The distribution of one node's response time, defined by its quantile function. Times use the
 * unit of the inputs.
 *
 * <p>The tail beyond the highest given quantile can change which design looks faster. For example,
 * the p99 of waiting for four followers is about the p99.75 of a single link.
 */
public interface DelayDistribution {
  /**
   * Returns the quantile of one node's response time.
   *
   * @param u 0 to 1
   */
  double quantile(double u);

  /**
   * Returns a lognormal distribution.
   *
   * @param median above 0
   * @param sigma standard deviation of the logarithm, above 0
   */
  static DelayDistribution logNormal(double median, double sigma) {
    // Use the normal distribution of the logarithm. The library computes normal quantiles directly,
    // but needs a numerical search for lognormal ones.
    DelayDistribution logarithm = of(new NormalDistribution(null, Math.log(median), sigma));
    return u -> Math.exp(logarithm.quantile(u));
  }

  private static DelayDistribution of(RealDistribution distribution) {
    return distribution::inverseCumulativeProbability;
  }

  /**
   * Returns a distribution that interpolates linearly between measured quantiles. Beyond the last
   * quantile, it uses the last time.
   *
   * @param shares the cumulative probabilities, ascending from 0 to at most 1
   * @param times the time at each cumulative probability
   */
  static DelayDistribution ofQuantiles(double[] shares, double[] times) {
    UnivariateFunction line = new LinearInterpolator().interpolate(shares, times);
    double last = shares[shares.length - 1];
    return u -> line.value(Math.min(Math.max(u, shares[0]), last));
  }

  /** Returns the empirical distribution of one or more samples. */
  static DelayDistribution ofSamples(double[] samples) {
    double[] sorted = samples.clone();
    Arrays.sort(sorted);
    return u -> {
      int rank = (int) Math.ceil(u * sorted.length);
      return sorted[Math.min(Math.max(rank, 1), sorted.length) - 1];
    };
  }
}
