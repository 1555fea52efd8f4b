package io.rvi.bench.jmh;

import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadScope;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.run.Planner;
import io.rvi.bench.trial.Slicing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Plans one fork of {@link LatencyByReplicas}, in which the loads take turns in short slices. */
public final class InterleavedPlan {
  /**
   * The maximum number of slices into which a load is divided. This constant and the next two match
   * the slicing of the default run and the {@code quick} preset.
   */
  private static final int ROUNDS_MAX = 30;

  private static final int ROUNDS_PER_SECOND = 2;

  private static final Duration SLICE_LEAD_IN = Duration.ofMillis(20);

  private InterleavedPlan() {}

  /** The launcher estimates a fork from the same plan that the fork runs. */
  public static Plan of(
      List<Cell> cells, int ratePerSecond, int warmUpSeconds, int seconds, long seed) {
    WarmUpLimits limits = JmhWarmUp.limits(warmUpSeconds);
    boolean isAutomatic = warmUpSeconds == JmhWarmUp.AUTOMATIC;
    int rounds = rounds(ratePerSecond, seconds);
    Duration leadIn = isAutomatic ? SLICE_LEAD_IN.multipliedBy(rounds) : limits.min();
    LoadSpec loadSpec =
        LoadSpec.builder(ratePerSecond)
            .warmUp(leadIn)
            .measured(Duration.ofSeconds(seconds))
            .resumeMax(Duration.ofSeconds(1))
            .lossRecords(0)
            .warmUpMax(isAutomatic ? limits.max() : null)
            .rounds(rounds)
            .build();
    LoadScope scope =
        LoadScope.builder(cells.stream().map(Cell::name).toList(), 1)
            .oneJvm(cells.get(0).topology() == Topology.EMBEDDED)
            .onlyLatency()
            .build();
    return Planner.plan(
        Plan.builder(LatencyByReplicas.class.getSimpleName())
            .seed(seed)
            .loadSpec(loadSpec)
            .cells(cells)
            .load(scope));
  }

  /** The number of slices into which each load is divided. */
  public static int rounds(int ratePerSecond, int seconds) {
    return Slicing.rounds(
        (int) Math.min(ROUNDS_MAX, (long) ROUNDS_PER_SECOND * seconds),
        (double) ratePerSecond * seconds,
        Duration.ZERO,
        Optional.empty());
  }
}
