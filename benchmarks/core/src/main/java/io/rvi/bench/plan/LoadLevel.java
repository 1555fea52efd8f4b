package io.rvi.bench.plan;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rates at which the latency experiment loads its clusters, in execution order. */
public enum LoadLevel {
  /** The plan's own rate. */
  BASE,
  /**
   * A higher rate, measured for the same duration and in the same number of rounds as the base
   * rate.
   */
  HIGH;

  /** Returns the load levels that a plan measures. */
  public static List<LoadLevel> of(Plan plan) {
    return highRate(plan) == null ? List.of(BASE) : List.of(BASE, HIGH);
  }

  private static @Nullable Integer highRate(Plan plan) {
    LoadScope scope = plan.load();
    return scope == null ? null : scope.highRatePerSecond();
  }

  /** Returns the load spec of this level's load. The plan must have this level. */
  public LoadSpec loadSpec(Plan plan) {
    return this == BASE
        ? plan.loadSpec()
        : Loads.withRate(plan.loadSpec(), Objects.requireNonNull(highRate(plan)));
  }

  /** Whether this level's load stores histograms instead of single times. */
  public boolean isLong(Plan plan) {
    return Rules.of(plan).takesLongLoads() && Loads.isLong(loadSpec(plan));
  }

  /**
   * Returns the prefix that distinguishes this level's metrics and files from those of the base
   * rate.
   */
  public String prefix() {
    return this == BASE ? "" : "high-rate.";
  }
}
