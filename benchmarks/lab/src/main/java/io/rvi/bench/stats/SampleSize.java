package io.rvi.bench.stats;

/** Decides whether there are enough samples for a percentile to be meaningful. */
public final class SampleSize {
  private static final double ERROR = 0.05;

  /**
   * The safety factor that is applied to {@link #minimum}. The minimum alone ensures only about one
   * sample beyond the percentile.
   */
  private static final int MARGIN = 10;

  private SampleSize() {}

  /**
   * Returns the number of samples needed for at least one to exceed a percentile with 95%
   * probability.
   *
   * @param quantile above 0, below 1
   */
  public static long minimum(double quantile) {
    if (!(quantile > 0 && quantile < 1)) {
      throw new IllegalArgumentException("a quantile is above 0 and below 1, not " + quantile);
    }
    return (long) Math.ceil(Math.log(ERROR) / Math.log(quantile));
  }

  /**
   * Whether there are enough samples to report a percentile. This requires ten times the {@link
   * #minimum}.
   *
   * @param quantile above 0, below 1
   * @param samples 0 or more
   */
  public static boolean carries(double quantile, long samples) {
    return samples >= carriedFrom(quantile);
  }

  /**
   * Returns the smallest number of samples with which a percentile is reported.
   *
   * @param quantile above 0, below 1
   */
  public static long carriedFrom(double quantile) {
    return MARGIN * minimum(quantile);
  }
}
