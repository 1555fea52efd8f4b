package io.rvi.bench.stats;

/**
 * An estimate with its 95% confidence interval.
 *
 * @param low the lower end; usually at most {@code estimate}, but a bootstrap of few forks may put
 *     it higher
 * @param estimate the point estimate from the original samples
 */
public record Interval(double low, double estimate, double high) {
  /** Checks that the lower end does not exceed the upper end. */
  public Interval {
    if (!(low <= high)) {
      throw new IllegalArgumentException("an interval from " + low + " to " + high);
    }
  }
}
