package io.rvi.bench.config;

import io.rvi.bench.internal.input.Deviation;
import io.rvi.bench.internal.input.Problems;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.fault.FaultSchedule;
import io.rvi.spi.Setting;
import io.rvi.spi.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a run is asked to do, checked as a whole: every value was read, and values that cannot work
 * together were refused. Made by {@link RunConfigReader}.
 *
 * @param preset the preset that the values started from
 * @param grid the cells' axes
 * @param allowed parity items in which the backends may differ; may be empty
 * @param load the load of each cell
 * @param experiments which experiments are made, and how much of each
 * @param topology where nodes live
 * @param zookeeper connect string of an existing ensemble, or {@link RunKeys#OWN_ZOOKEEPER}
 * @param nodeHeapBytes {@link #heapBytes}, capped at {@link Integer#MAX_VALUE}
 * @param optimizingCompiler whether such JVMs under load compile with C2 too
 * @param jmh whether JMH drives a closed-loop append of each backend too
 * @param faults what happens to a fresh cluster of each cell under a load of its own; may be empty
 * @param repetitions how often each cell is run afresh; a repetition is the sample of statistics
 * @param seed of the order of cells and of everything else that is drawn
 * @param settings resolved settings by backend, {@code flush} not among them: a cell adds its own
 * @param output the directory that bundles are made in
 * @param work the directory of nodes' data while the run lasts
 * @param assignments every key's effective text and origin, in a fixed order
 * @param deviations what was asked for and does not take effect as written
 */
public record RunConfig(
    Preset preset,
    Grid grid,
    List<String> allowed,
    LoadShape load,
    ExperimentChoice experiments,
    Topology topology,
    String zookeeper,
    int nodeHeapBytes,
    boolean optimizingCompiler,
    boolean jmh,
    FaultSchedule faults,
    int repetitions,
    long seed,
    Map<String, Settings> settings,
    Path output,
    Path work,
    List<Assignment> assignments,
    List<Deviation> deviations) {
  /** Load after the last fault's heal. */
  private static final Duration AFTER_LAST_HEAL = Duration.ofSeconds(2);

  /** Copies the collections and checks that each backend has its settings. */
  public RunConfig {
    allowed = List.copyOf(allowed);
    settings = Map.copyOf(new TreeMap<>(settings));
    assignments = List.copyOf(assignments);
    deviations = List.copyOf(deviations);
    if (!settings.keySet().containsAll(grid.backends())) {
      throw new IllegalArgumentException(
          "settings of " + settings.keySet() + " for backends " + grid.backends());
    }
  }

  /** A configuration that is honoured in full. */
  public RunConfig(
      Preset preset,
      Grid grid,
      List<String> allowed,
      LoadShape load,
      ExperimentChoice experiments,
      Topology topology,
      String zookeeper,
      int nodeHeapBytes,
      boolean optimizingCompiler,
      boolean jmh,
      FaultSchedule faults,
      int repetitions,
      long seed,
      Map<String, Settings> settings,
      Path output,
      Path work,
      List<Assignment> assignments) {
    this(
        preset,
        grid,
        allowed,
        load,
        experiments,
        topology,
        zookeeper,
        nodeHeapBytes,
        optimizingCompiler,
        jmh,
        faults,
        repetitions,
        seed,
        settings,
        output,
        work,
        assignments,
        List.of());
  }

  /** The settings of one backend, without the cell's flush class. */
  public Settings settingsOf(String backend) {
    Settings found = settings.get(backend);
    if (found == null) {
      throw new IllegalArgumentException("no backend " + backend + " in this run");
    }
    return found;
  }

  /**
   * How long the load under {@code faults} lasts: as any load, and past the last heal, so that what
   * comes after it is seen.
   */
  public Duration faultLoad() {
    Duration healed = faults.length().plus(AFTER_LAST_HEAL);
    return healed.compareTo(load.duration()) < 0 ? load.duration() : healed;
  }

  /** The heap of each node's JVM, where it has one of its own. */
  public long heapBytes() {
    return nodeHeapBytes < Integer.MAX_VALUE
        ? nodeHeapBytes
        : Math.max(nodeHeapBytes, value(RunKeys.NODE_HEAP));
  }

  /** The factor on the JIT compilation thresholds of nodes under load. */
  public double thresholdScaling() {
    return value(RunKeys.COMPILE_THRESHOLD_PERCENT) / 100.0;
  }

  /** Whether the run starts ZooKeeper itself, where a backend needs it. */
  public boolean ownsZooKeeper() {
    return zookeeper.equals(RunKeys.OWN_ZOOKEEPER);
  }

  /** The effective value of any run key, including an experiment's own. */
  public <T> T value(Setting<T> key) {
    return key.parse(assignment(key).map(Assignment::text).orElse(key.defaultText()));
  }

  /** An error that names a key and where its value came from. */
  public ConfigException refusal(Setting<?> key, String complaint) {
    return new ConfigException(Problems.at(key.key(), origin(key)) + complaint);
  }

  /** Where the value of a run key came from. */
  public Origin origin(Setting<?> key) {
    return assignment(key).map(Assignment::origin).orElse(new Origin(Origin.Kind.DEFAULT, ""));
  }

  private Optional<Assignment> assignment(Setting<?> key) {
    return assignments.stream().filter(given -> given.key().equals(key.key())).findFirst();
  }
}
