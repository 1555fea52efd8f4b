package io.rvi.bench.finding;

import io.rvi.bench.plan.RatePlan;

/** Whether a cluster sustained a rate. */
public enum RateVerdict {
  /** The cluster kept up with the rate, and the p99 was within its bound. */
  HELD,
  /**
   * The cluster kept up, but it missed the p99 bound because too many appends were slow or failed.
   */
  ABOVE_BOUND,
  /** The cluster did not keep up with the rate, or the consumers fell behind. */
  MISSED;

  /**
   * Judges a load against the plan's latency limit. This method does not check that there are
   * enough appends for a p99. However, a rate is reported as sustained only if there are enough.
   */
  public static RateVerdict of(LoadFinding load, RatePlan plan) {
    if (load.saturated() || (load.endToEnd() != null && load.endToEnd().saturated())) {
      return MISSED;
    }
    boolean late = load.p99().valueNs() > plan.latencyMax().toNanos();
    return load.p99().atLeast() || late ? ABOVE_BOUND : HELD;
  }
}
