package io.rvi.bench.internal.engine;

import io.rvi.bench.config.RunConfig;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.analysis.Registration;
import io.rvi.bench.internal.trial.FollowUp;
import io.rvi.bench.internal.trial.MemoryBudget;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.spi.Setting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * One kind of measurement, from its keys to its trials. Its {@link #analysis} reads what they
 * store. Implementations are stateless, and each is listed once, as a {@link Registration}.
 *
 * <p>Only {@link #plan} depends on the selection. Every other method is called for every run, and
 * returns nothing if the experiment was not part of it.
 */
public interface Experiment extends Registration {
  /** The experiment's name in the key {@code experiment}. */
  default String name() {
    return analysis().name();
  }

  /**
   * What the experiment measures, in a few words for the description of the key {@code experiment}.
   */
  String summary();

  /**
   * Whether the key {@code experiment} selects this experiment. If not, its own keys turn it on,
   * and {@link #plan} is always called.
   */
  default boolean isSelectable() {
    return true;
  }

  /** Whether its load runs over links delayed by key {@code linkDelay}. */
  default boolean delaysLinks() {
    return false;
  }

  /** Whether it measures latency in trials of its own, whose intervals need {@code repetitions}. */
  default boolean hasOwnLoads() {
    return false;
  }

  /** Whether it simulates a network, whose actual round trip the run must then measure. */
  default boolean addsDistance(RunConfig config) {
    return delaysLinks() && config.load().linkDelay().isPresent();
  }

  /**
   * Whether the experiment can run on remote hosts. It cannot if its trials need every node on the
   * harness's own machine.
   */
  default boolean runsOnHosts() {
    return true;
  }

  /** Whether each host stands for a zone, which holds one node and one of the coordinators. */
  default boolean spansZones() {
    return false;
  }

  /**
   * The number of coordinators (ZooKeeper servers or controllers) in each cluster, for backends
   * that have any.
   */
  default int coordinators() {
    return 1;
  }

  /**
   * The number of coordinators in one trial. Only the hosts that run a node or a coordinator are
   * contacted.
   */
  default int coordinators(Trial trial) {
    return coordinators();
  }

  /**
   * The sets of clusters and baselines that a trial keeps alive together if memory allows.
   *
   * @param specs gives a cell's cluster with the run's JVM settings
   */
  default List<List<MemoryBudget.Need>> pairedSets(
      Plan plan, Trial trial, Function<Cell, ClusterSpec> specs) {
    return List.of();
  }

  /** Its loads that do not follow {@code ratePerSecond}, for estimates of heap and disk use. */
  default List<PlannedLoad> loadsAtOwnRates(Plan plan) {
    return List.of();
  }

  /**
   * The class names of the JMH benchmarks that need the same support from a backend as this
   * experiment.
   */
  default Set<String> benchmarks() {
    return Set.of();
  }

  /** Its configuration keys. */
  List<Setting<?>> keys();

  /** The keys of other experiments that it reads too. */
  default Set<String> borrowedKeys() {
    return Set.of();
  }

  /** The shared keys that it does not read, each with the key that it reads instead. */
  default Map<String, String> replacedKeys() {
    return Map.of();
  }

  /** Throws {@link RunConfig#refusal} for values that cannot work together. */
  default void check(RunConfig config) {}

  /** Adds its trials. A new experiment calls {@link PlanDraft#trial}. */
  void plan(PlanDraft draft);

  /** Returns this experiment's task in a step, or empty if it has none. */
  default Optional<Task> task(Plan plan, Step step) {
    return Optional.empty();
  }

  /** Its work that runs at the end of a latency repetition, instead of as a task. */
  default List<FollowUp> followUps(Plan plan, Step.LoadStep step) {
    return List.of();
  }
}
