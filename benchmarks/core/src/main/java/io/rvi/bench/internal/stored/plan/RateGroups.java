package io.rvi.bench.internal.stored.plan;

import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.RatePlan;
import java.time.Duration;

/**
 * At high rates a sweep sends appends in groups, and times a group as one operation that ends with
 * its last append. Waking the sender for each append would take a core from the cluster, and
 * storing each would take megabytes per rate.
 */
public final class RateGroups {

  /** In a shorter step, one ordinary garbage collection can delay over 1% of the appends. */
  public static final Duration STEP_MIN = Duration.ofSeconds(30);

  private static final int SINGLE_RATE_MAX = 10_000;
  private static final int GROUPS_PER_SECOND_MIN = 1_200;

  private RateGroups() {}

  /**
   * Returns the number of appends per operation. Grouping never leaves too few operations for a p99
   * if the load had enough appends for one.
   */
  public static int size(Plan plan, int rate) {
    RatePlan rates = plan.rate();
    // Appends are not grouped if there are consumers, because consumers time each record.
    if (rates == null
        || !Rules.of(plan).groupsHighRates()
        || rate <= SINGLE_RATE_MAX
        || Layouts.of(plan.shape()).consumers() > 0) {
      return 1;
    }
    long appends = rate * rates.counted().toMillis() / 1_000;
    return (int)
        Math.max(1, Math.min(rate / GROUPS_PER_SECOND_MIN, appends / (RatePlan.appendsMin() + 1)));
  }
}
