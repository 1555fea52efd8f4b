package io.rvi.bench.run;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.analysis.SharedClusters;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.run.PlannedLoad.Phase;
import io.rvi.bench.run.PlannedLoad.Unpaced;
import io.rvi.bench.trial.Estimates;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The clusters that are up at the same time, and so share a disk. They are deleted before the next
 * ones start.
 *
 * @param logs the log that each cluster's load writes
 * @param directory where their nodes keep their data; empty if that is on other hosts
 */
public record PlannedClusters(List<LogHeap> logs, Optional<Path> directory) {

  private static final String LOAD_KEYS = "ratePerSecond, duration or warmup";

  public PlannedClusters {
    logs = List.copyOf(logs);
  }

  /** Returns the clusters that one of a run's trials puts under load. */
  static List<PlannedClusters> of(PlannedRun run, Trial trial) {
    return loadsOf(run, trial).map(loads -> under(loads, run)).toList();
  }

  static List<PlannedClusters> atOwnRates(PlannedRun run) {
    return Experiments.collect(one -> one.loadsAtOwnRates(run.plan())).stream()
        .map(load -> under(List.of(load), run))
        .toList();
  }

  private static PlannedClusters under(List<PlannedLoad> loads, PlannedRun run) {
    RunConfig config = run.config();
    Workload.Layout layout = Layouts.of(run.plan().loadSpec());
    return new PlannedClusters(
        loads.stream()
            .map(load -> new LogHeap(load, layout, config.settingsOf(load.backend())))
            .toList(),
        config.topology().isRemote() ? Optional.empty() : Optional.of(config.work()));
  }

  /**
   * Returns the load on each cluster while cells of one record size take turns.
   *
   * @param keys the names under which the user can lower the load
   */
  public static List<PlannedLoad> pairedLoads(Plan plan, List<Cell> cells, String keys) {
    return Groups.by(cells, new SharedClusters(plan)::clusterOf).stream()
        .map(
            own ->
                PlannedLoad.ofOpenLoop(
                    plan.loadSpec(),
                    own,
                    Pairing.isInOneJvm(plan) || own.get(0).topology() == Topology.EMBEDDED,
                    keys))
        .toList();
  }

  private static Stream<List<PlannedLoad>> loadsOf(PlannedRun run, Trial trial) {
    if (trial.step() instanceof Step.LoadStep step) {
      // Record sizes take turns, each on its own clusters.
      return Groups.by(step.cells(), Cell::recordBytes).stream()
          .map(ofSize -> pairedLoads(run.plan(), ofSize, LOAD_KEYS));
    }
    if (trial.step() != null || Experiments.of(trial).replacedKeys().containsKey("duration")) {
      return Stream.empty();
    }
    // Some trials end as soon as their last event, such as a crash, is over. They may be shorter
    // than the configured duration.
    double seconds =
        Math.min(Estimates.seconds(run.config().value(RunKeys.DURATION)), trial.task().seconds());
    return trial.cells().stream()
        .map(cell -> List.of(atRunRate(run.plan().loadSpec(), cell, seconds)));
  }

  /** Plans the load of another experiment, which never sends its appends in groups. */
  private static PlannedLoad atRunRate(LoadSpec loadSpec, Cell cell, double seconds) {
    double warmUp = Estimates.warmUp(loadSpec, cell);
    return new PlannedLoad(
        List.of(cell),
        List.of(new Phase(loadSpec.ratePerSecond(), 1, warmUp + seconds)),
        Unpaced.ofWarmUp(loadSpec.warmUpLimits(), warmUp, 1),
        cell.topology() == Topology.EMBEDDED,
        LOAD_KEYS);
  }
}
