package io.rvi.bench.plan;

import java.time.Duration;

/**
 * Decides how a rate sweep groups its appends. At high rates, the sweep sends appends in groups,
 * and times each group as one operation that ends with its last append. Without groups, waking the
 * sender for each append would take a CPU core away from the cluster, and the stored times would
 * take megabytes per rate. A long load sends the same groups, but times each append.
 */
public final class RateGroups {

  /**
   * The minimum duration for a step of the rate sweep to be reliable. In a shorter step, one
   * ordinary garbage collection can delay over 1% of the appends.
   */
  public static final Duration STEP_MIN = Duration.ofSeconds(30);

  private static final int SINGLE_RATE_MAX = 10_000;
  private static final int GROUPS_PER_SECOND_MIN = 1_200;

  private RateGroups() {}

  /** Returns the number of appends that are sent together at a rate. */
  public static int size(double ratePerSecond) {
    return ratePerSecond <= SINGLE_RATE_MAX ? 1 : (int) (ratePerSecond / GROUPS_PER_SECOND_MIN);
  }

  /**
   * Returns the number of appends that are grouped into one operation. If the load has enough
   * appends for a p99, the groups are kept small enough to leave enough operations for a p99 too.
   */
  public static int size(Plan plan, int rate) {
    RatePlan rates = plan.rate();
    // Appends are not grouped if there are consumers, because consumers time each record.
    if (rates == null
        || !Rules.of(plan).groupsHighRates()
        || rate <= SINGLE_RATE_MAX
        || Layouts.of(plan.loadSpec()).consumers() > 0) {
      return 1;
    }
    long appends = rate * rates.counted().toMillis() / 1_000;
    return (int) Math.max(1, Math.min(size(rate), appends / (RatePlan.appendsMin() + 1)));
  }
}
