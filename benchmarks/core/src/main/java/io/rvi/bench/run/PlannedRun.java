package io.rvi.bench.run;

import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.ServiceSpec;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Plan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A plan together with everything else that is needed to run it.
 *
 * @param trials the trials, in the order in which they run
 * @param needVolumes the experiments that need loop devices
 */
public record PlannedRun(RunInputs inputs, List<Trial> trials, Set<String> needVolumes) {

  public RunConfig config() {
    return inputs.config();
  }

  public Plan plan() {
    return inputs.plan();
  }

  /** How node JVMs are started. */
  static JvmSpec jvm(RunConfig config) {
    JvmSpec jvm = new JvmSpec((int) (config.heapBytes() >> 20), JvmSpec.DEFAULT.flags());
    return config.optimizingCompiler()
        ? jvm.withThresholdScaling(config.thresholdScaling())
        : jvm.withoutOptimizingCompiler();
  }

  /**
   * Applies the run's JVM and ZooKeeper configuration to a cluster, keeping its backend settings.
   */
  public static ClusterSpec tune(RunConfig config, ClusterSpec spec) {
    ServiceSpec own = spec.services();
    return spec.withJvm(jvm(config))
        .withServices(
            config.ownsZooKeeper()
                ? own
                : new ServiceSpec(
                    own.zooKeeperServers(), own.tickMs(), Optional.of(config.zookeeper())));
  }

  /**
   * Returns the estimated total duration of each kind of trial in this run, in order of first
   * appearance. It takes the run's JIT thresholds into account.
   */
  public Map<String, Duration> times() {
    return Trial.times(trials, this::warmUpShare);
  }

  /** Returns the trials with the time and the space that they need. */
  public Agenda<Trial> agenda() {
    return new Agenda<>(
        trials.stream().map(this::item).toList(),
        PlannedClusters.atOwnRates(this),
        /* sharesClasses= */ true,
        config().heapBytes());
  }

  private Agenda.Item<Trial> item(Trial trial) {
    TimeRange time = trial.task().range(trial.cells(), warmUpShare(trial));
    return new Agenda.Item<>(
        trial, 1, time, trial.task().likely(1), PlannedClusters.of(this, trial));
  }

  /**
   * Returns the share of a trial's warm-ups that lower JIT thresholds leave. Compilation itself
   * takes as long as before, so a quarter of the thresholds only halves a warm-up. The run's own
   * JVM keeps the default ones, and its code is cold in the first repetition.
   */
  private double warmUpShare(Trial trial) {
    return trial.fork() == 0
            || Pairing.isInOneJvm(plan())
            || config().topology() == Topology.EMBEDDED
        ? 1
        : Math.sqrt(config().thresholdScaling());
  }
}
