package io.rvi.bench.experiment;

/** Whether a cluster sustained a rate. */
public enum RungVerdict {
  /** It kept the rate, and the p99 was within its bound. */
  HELD,
  /** It kept the rate with a p99 above the bound: too many appends were late, or failed. */
  ABOVE_BOUND,
  /** It missed the rate, or its consumers fell behind. */
  MISSED;

  /**
   * Judges a load against the plan's latency limit. It does not check that there are enough appends
   * for a p99, although a sustained rate is reported only if there are.
   */
  public static RungVerdict of(LoadFinding load, RatePlan plan) {
    if (load.saturated() || (load.endToEnd() != null && load.endToEnd().saturated())) {
      return MISSED;
    }
    boolean late = load.p99().valueNs() > plan.latencyMax().toNanos();
    return load.p99().atLeast() || late ? ABOVE_BOUND : HELD;
  }
}
