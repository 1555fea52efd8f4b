package io.rvi.bench.experiment;

import io.rvi.bench.internal.engine.PlannedRun;
import io.rvi.bench.internal.engine.Trial;
import java.time.Duration;
import java.util.Map;

/**
 * How long a plan's steps are likely to take on an idle two-core machine.
 *
 * @deprecated use {@code rvi plan}, which also counts {@link Plan#extras}
 */
@Deprecated
public final class PlannedTime {
  private PlannedTime() {}

  /** The likely time of a plan. */
  public static Duration of(Plan plan) {
    return PlannedRun.total(byKind(plan));
  }

  /** The likely time of each kind of step, such as {@code outages}, in order of appearance. */
  public static Map<String, Duration> byKind(Plan plan) {
    return PlannedRun.times(Trial.of(plan));
  }
}
