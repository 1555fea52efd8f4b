package io.rvi.bench.bundle;

import io.rvi.bench.finding.Slices;
import io.rvi.bench.load.SlowestTimes;
import org.jspecify.annotations.Nullable;

/**
 * The times of a load's measured operations, whatever their outcome. Quantiles use the nearest rank
 * over all these operations, and a failed operation counts as infinitely slow.
 */
public sealed interface LoadTimes permits OperationTimes, IntervalTimes {
  /** The number of operations that were scheduled. */
  long intended();

  /** The number of those that were committed. */
  long committed();

  /** The position of a quantile among the operations, from 1. */
  default long rank(double quantile) {
    return Math.max(1, (long) Math.ceil(quantile * intended()));
  }

  /** Whether so many operations failed that the quantile lies among them. */
  default boolean isAmongFailed(double quantile) {
    return rank(quantile) > committed();
  }

  /** The response time at a quantile, which must not lie among the failed operations. */
  long valueNs(double quantile);

  /**
   * Returns a quantile of the service time, which excludes the sender's lateness, or null if the
   * quantile falls among the failed operations or no service times were recorded.
   */
  @Nullable Long serviceNs(double quantile);

  /** Returns a quantile of the sender's lateness, or 0 if there are no operations. */
  long latenessNs(double quantile);

  /** The longest times of the committed operations, and the number of failed operations. */
  SlowestTimes slowest();

  /** Whether the response times do not drift. */
  boolean isSteady();

  /**
   * Whether these operations, taken in order, reproduce the stored summaries of the slices (short
   * periods) in which the load was measured.
   */
  boolean matches(Slices slices);
}
