package io.rvi.bench.config;

import io.rvi.api.Flush;
import io.rvi.bench.fault.FaultSchedule;
import io.rvi.bench.lab.Topology;
import io.rvi.spi.Setting;
import io.rvi.spi.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The validated configuration of a run, created by {@code RunConfigReader}. Every value has been
 * parsed, and incompatible combinations have been rejected.
 *
 * @param preset the preset that the values started from
 * @param grid the dimensions of the cells
 * @param allowed the settings in which the backends may differ, although a fair comparison normally
 *     requires them to be equal; may be empty
 * @param clusterSizes the sizes that the clusters of the selected experiments can have, ascending
 * @param flushes the flush classes of the selected experiments, ascending
 * @param topology where the nodes run
 * @param zookeeper the connect string of an existing ensemble, or {@link RunKeys#OWN_ZOOKEEPER}
 * @param heapBytes the heap size of each node that has its own JVM
 * @param optimizingCompiler whether the JVMs of nodes under load use C2
 * @param thresholdScaling the factor on the JIT compilation thresholds of nodes under load
 * @param faults the faults to inject into a separate cluster of each cell; may be empty
 * @param repetitions how often each cell runs on a fresh cluster; each repetition is one
 *     statistical sample
 * @param seed the seed for the order of cells and all other random choices
 * @param settings the resolved settings by backend, without {@code flush}, which each cell adds
 * @param output the directory in which bundles are created
 * @param work the directory for the nodes' data during the run
 * @param assignments every key's effective value and origin, in a fixed order
 * @param deviations the settings that do not take effect as written
 */
public record RunConfig(
    Preset preset,
    Grid grid,
    List<String> allowed,
    List<Integer> clusterSizes,
    List<Flush> flushes,
    Topology topology,
    String zookeeper,
    long heapBytes,
    boolean optimizingCompiler,
    double thresholdScaling,
    FaultSchedule faults,
    int repetitions,
    long seed,
    Map<String, Settings> settings,
    Path output,
    Path work,
    List<Assignment> assignments,
    List<Deviation> deviations) {
  /** How long the load continues after the last fault has healed. */
  private static final Duration AFTER_LAST_HEAL = Duration.ofSeconds(2);

  /** Copies the collections and checks that each backend has its settings. */
  public RunConfig {
    allowed = List.copyOf(allowed);
    clusterSizes = List.copyOf(clusterSizes);
    flushes = List.copyOf(flushes);
    settings = Map.copyOf(new TreeMap<>(settings));
    assignments = List.copyOf(assignments);
    deviations = List.copyOf(deviations);
    if (!settings.keySet().containsAll(grid.backends())) {
      throw new IllegalArgumentException(
          "settings of " + settings.keySet() + " for backends " + grid.backends());
    }
  }

  /** Returns a copy with the same clusters, for a command that has its own directories and keys. */
  public RunConfig recordedAs(
      Path output, Path work, List<Assignment> assignments, List<Deviation> deviations) {
    return new RunConfig(
        preset,
        grid,
        allowed,
        clusterSizes,
        flushes,
        topology,
        zookeeper,
        heapBytes,
        optimizingCompiler,
        thresholdScaling,
        faults,
        repetitions,
        seed,
        settings,
        output,
        work,
        assignments,
        deviations);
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
   * Returns the duration of the load in a trial with {@code faults}. This is the usual duration,
   * extended if necessary to include the recovery from the last fault.
   */
  public Duration faultLoad() {
    Duration healed = faults.length().plus(AFTER_LAST_HEAL);
    return healed.compareTo(value(RunKeys.DURATION)) < 0 ? value(RunKeys.DURATION) : healed;
  }

  /** The payload sizes to measure, in ascending order. */
  public List<Integer> recordSizes() {
    return value(RunKeys.RECORD_BYTES).stream().sorted().toList();
  }

  /** Whether the run starts ZooKeeper itself, where a backend needs it. */
  public boolean ownsZooKeeper() {
    return zookeeper.equals(RunKeys.OWN_ZOOKEEPER);
  }

  /** Returns the effective value of any run key, including the keys that experiments declare. */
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
