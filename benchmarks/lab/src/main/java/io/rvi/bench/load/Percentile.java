package io.rvi.bench.load;

import io.rvi.bench.stats.SampleSize;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One percentile of the response time over all intended operations.
 *
 * @param quantile above 0 and below 1, such as 0.99 for p99
 * @param valueNs the response time, or the deadline if {@code atLeast} is true
 * @param atLeast whether the percentile falls among operations that failed, timed out or were not
 *     sent; the value is then only a lower bound, so that a shorter deadline cannot make the result
 *     look better
 * @param carried whether there are enough operations for this percentile according to {@link
 *     SampleSize}; if not, it must be shown as not measured
 * @param samples the number of operations
 * @param serviceNs the same percentile after subtracting from each operation the time by which it
 *     was sent late; null if {@code atLeast} is true or if this was not recorded
 */
public record Percentile(
    double quantile,
    long valueNs,
    boolean atLeast,
    boolean carried,
    long samples,
    @Nullable Long serviceNs) {
  /** Creates a percentile without a service time. */
  public Percentile(double quantile, long valueNs, boolean atLeast, boolean carried, long samples) {
    this(quantile, valueNs, atLeast, carried, samples, null);
  }

  /** A percentile that has enough samples, and falls among operations that succeeded. */
  public static Percentile measured(
      double quantile, long valueNs, long samples, @Nullable Long serviceNs) {
    return new Percentile(quantile, valueNs, false, true, samples, serviceNs);
  }

  /** A percentile of no operations. */
  public static Percentile unmeasured(double quantile) {
    return new Percentile(quantile, 0, false, false, 0);
  }

  /** Formats as {@code 1.234 ms}, {@code >= 10000.000 ms}, or {@code n/a} with too few samples. */
  public String text() {
    return carried
        ? (atLeast ? ">= " : "") + String.format(Locale.ROOT, "%.3f ms", valueNs / 1e6)
        : "n/a";
  }

  /** Whether subtracting the sender's lateness lowers this percentile by more than 10%. */
  public boolean senderLate() {
    return carried && serviceNs != null && valueNs - serviceNs > LoadResult.LATE_ABOVE * valueNs;
  }
}
