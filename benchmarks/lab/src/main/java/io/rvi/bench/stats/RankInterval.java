package io.rvi.bench.stats;

import org.apache.commons.math3.distribution.BinomialDistribution;

/**
 * The ranks that bound a percentile of independent samples with at least 95% confidence. Operations
 * within one fork are not independent, so for them the interval is only a lower bound on the
 * uncertainty.
 *
 * @param low the 1-based rank of the order statistic at the lower end
 * @param high the 1-based rank of the order statistic at the upper end, which is exclusive
 * @param coverage the actual confidence, which is at least 0.95 if both ranks lie within the sample
 */
public record RankInterval(long low, long high, double coverage) {
  private static final double TAIL = 0.025;

  /**
   * Computes the interval from the binomial distribution.
   *
   * @param samples 1 or more
   * @param quantile above 0, below 1
   */
  public static RankInterval of(int samples, double quantile) {
    BinomialDistribution below = new BinomialDistribution(samples, quantile);
    int low = below.inverseCumulativeProbability(TAIL);
    while (low > 0 && below.cumulativeProbability(low - 1) > TAIL) {
      low--;
    }
    int high = below.inverseCumulativeProbability(1 - TAIL) + 1;
    double coverage = below.cumulativeProbability(high - 1) - below.cumulativeProbability(low - 1);
    return new RankInterval(low, high, coverage);
  }
}
