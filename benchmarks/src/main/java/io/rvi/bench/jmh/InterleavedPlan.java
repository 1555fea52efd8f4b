package io.rvi.bench.jmh;

import io.rvi.bench.lab.Topology;
import io.rvi.bench.link.Delay;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadScope;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.run.Planner;
import io.rvi.bench.trial.Slicing;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Plans one fork of {@link LatencyByReplicas}, in which the loads take turns in short slices. */
public final class InterleavedPlan {
  /**
   * The usual maximum number of slices into which a load is divided. This constant and the next two
   * match the slicing of the default run and the {@code quick} preset.
   */
  private static final int ROUNDS_MAX = 30;

  private static final int ROUNDS_PER_SECOND = 2;

  private static final Duration SLICE_LEAD_IN = Duration.ofMillis(20);

  /**
   * A load of up to this length gets as many further slices as keep them short enough for a shared
   * JVM. A longer one is meant to show rare events, which include the nodes' GC pauses.
   */
  private static final int SHORT_TURNS_UP_TO_S = 180;

  private InterleavedPlan() {}

  /**
   * The load on each cell.
   *
   * @param linkDelay the one-way delay between the nodes
   */
  public record Load(
      int ratePerSecond,
      int seconds,
      Workload workload,
      Optional<String> linkDelay,
      Optional<LoadScope.UntilDecided> untilDecided,
      boolean hasBaselines,
      boolean checksRate) {}

  /** Returns empty if there is no limit to decide, or no time for it. */
  public static Optional<LoadScope.UntilDecided> untilDecided(
      Optional<Duration> p99Limit, int extraSeconds) {
    return p99Limit
        .filter(limit -> extraSeconds > 0)
        .map(limit -> new LoadScope.UntilDecided(limit, Duration.ofSeconds(extraSeconds)));
  }

  /** The launcher estimates a fork from the same plan that the fork runs. */
  public static Plan of(List<Cell> cells, Load load, int warmUpSeconds, long seed) {
    WarmUpLimits limits = JmhWarmUp.limits(warmUpSeconds);
    boolean isAutomatic = warmUpSeconds == JmhWarmUp.AUTOMATIC;
    int rounds = rounds(load.ratePerSecond, load.seconds);
    Duration overLinks =
        load.linkDelay.map(Delay::parse).map(Slicing::leadIn).orElse(Duration.ZERO);
    Duration leadIn =
        isAutomatic
            ? Collections.max(List.of(SLICE_LEAD_IN, overLinks)).multipliedBy(rounds)
            : limits.min();
    LoadSpec loadSpec =
        LoadSpec.builder(load.ratePerSecond)
            .workload(load.workload.equals(Workload.APPENDS) ? null : load.workload)
            .linkDelay(load.linkDelay.orElse(null))
            .warmUp(leadIn)
            .measured(Duration.ofSeconds(load.seconds))
            .resumeMax(Duration.ofSeconds(1))
            .lossRecords(0)
            .warmUpMax(isAutomatic ? limits.max() : null)
            .rounds(rounds)
            .build();
    LoadScope.Builder scope =
        LoadScope.builder(cells.stream().map(Cell::name).toList(), 1)
            .oneJvm(cells.get(0).topology() == Topology.EMBEDDED)
            .onlyLatency();
    load.untilDecided.ifPresent(scope::untilDecided);
    if (load.checksRate) {
      scope.checksRate();
    }
    if (!load.hasBaselines) {
      scope.skipsBaselines();
    }
    return Planner.plan(
        Plan.builder(LatencyByReplicas.class.getSimpleName())
            .seed(seed)
            .loadSpec(loadSpec)
            .cells(cells)
            .load(scope.build()));
  }

  /** Returns the workload that the parameters describe. */
  public static Workload appends(String arrivals, Workload.Layout layout) {
    return new Workload(
        Workload.Kind.APPEND, SettingType.oneOf(Workload.Rhythm.class).parse(arrivals), layout);
  }

  /** The number of slices into which each load is divided. */
  public static int rounds(int ratePerSecond, int seconds) {
    int turnS = (int) Loads.SHORT_TURN_MAX.toSeconds();
    int forSharedJvm = seconds <= SHORT_TURNS_UP_TO_S ? (seconds + turnS - 1) / turnS : 0;
    return Slicing.rounds(
        Math.max(forSharedJvm, (int) Math.min(ROUNDS_MAX, (long) ROUNDS_PER_SECOND * seconds)),
        (double) ratePerSecond * seconds,
        Duration.ZERO,
        Optional.empty());
  }
}
