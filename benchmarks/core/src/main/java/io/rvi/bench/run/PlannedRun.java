package io.rvi.bench.run;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.config.Deviation;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.ServiceSpec;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import io.rvi.spi.server.Installation;
import io.rvi.spi.server.ServerBackend;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A plan together with everything else that is needed to run it.
 *
 * @param trials the trials, in the order in which they run
 * @param files the contents of files for the bundle's {@code config/}, by file name
 * @param notes what the plan leaves out, and why
 * @param warnings the notes that the run's table repeats
 * @param needVolumes the experiments that need loop devices
 */
public record PlannedRun(
    RunConfig config,
    Plan plan,
    List<Trial> trials,
    Map<String, String> files,
    Set<String> notes,
    List<String> warnings,
    Set<String> needVolumes) {

  /** The seconds that it takes to build the class data sharing archive for the server JVMs. */
  public static final double REHEARSAL_S = 15;

  /**
   * Returns the installed programs of the run's backends, keyed by backend name. This may run a
   * build to fetch them.
   */
  public Map<String, Installation> install() throws StartException {
    Map<String, Installation> found = new TreeMap<>();
    for (String name : CellFilter.cells(plan).map(Cell::backend).distinct().toList()) {
      if (Lab.backend(name) instanceof ServerBackend backend) {
        found.put(name, backend.install(config.settingsOf(name)));
      }
    }
    return found;
  }

  /**
   * Returns the conditions that apply to all figures but are not stored in the plan. The caller may
   * add to the list.
   */
  public List<String> circumstances() {
    List<String> all = new ArrayList<>(deviations().labels(cell -> true));
    config.assignments().stream()
        .filter(one -> one.key().equals(FsyncDelay.KEY.key()) && FsyncDelay.delays(one.text()))
        .forEach(one -> all.add(Figures.simulatedDisk(one.text())));
    return all;
  }

  /**
   * Returns the settings that the run does not honour, and any changes to durability guarantees
   * that are not visible in a cell's name.
   */
  public Deviations deviations() {
    Set<Deviations.ChangedGuarantee> changes = new LinkedHashSet<>();
    for (Cell cell : CellFilter.cells(plan).toList()) {
      Settings settings =
          config.settingsOf(cell.backend()).with(CommonSettings.FLUSH, cell.flushInEffect());
      new TreeMap<>(Lab.backend(cell.backend()).durabilityChanges(settings))
          .forEach(
              (key, phrase) ->
                  changes.add(
                      new Deviations.ChangedGuarantee(
                          cell.name(),
                          cell.backend() + "." + key,
                          cell.backend() + " with " + phrase)));
    }
    return new Deviations(
        config.deviations().stream().map(Deviation::stored).toList(),
        List.copyOf(changes),
        warnings);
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

  /** Returns how long the whole run takes, from fast cores to slow ones. */
  public TimeRange range() {
    return TimeRange.ofStarts(REHEARSAL_S).plus(Trial.range(trials, this::warmUpShare));
  }

  /**
   * Returns the share of a trial's warm-ups that lower JIT thresholds leave. Compilation itself
   * takes as long as before, so a quarter of the thresholds only halves a warm-up. The run's own
   * JVM keeps the default ones, and its code is cold in the first repetition.
   */
  private double warmUpShare(Trial trial) {
    return trial.fork() == 0 || Pairing.isInOneJvm(plan) || config.topology() == Topology.EMBEDDED
        ? 1
        : Math.sqrt(config.thresholdScaling());
  }
}
