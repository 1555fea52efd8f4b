package io.rvi.bench.run;

import io.rvi.api.Flush;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.trial.FollowUp;
import io.rvi.bench.trial.MemoryBudget;
import io.rvi.spi.Setting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * One kind of measurement: an {@link Analysis} that also defines configuration keys and plans the
 * trials whose data it reads. A small experiment is one class. A larger one keeps the methods of
 * its analysis in an abstract superclass, so that the code that reads bundles knows no trial.
 *
 * <p>Only {@link #plan} is skipped if a selectable experiment was not selected. Any other method
 * may be called for any run. A method that takes a {@code Plan} returns nothing if the experiment
 * is not part of that plan.
 */
public interface Experiment extends Analysis {
  /**
   * Returns a few words on what the experiment measures. They appear in the description of the key
   * {@code experiment}.
   */
  String summary();

  /**
   * Whether this experiment is selected through the key {@code experiment}. If not, it is enabled
   * through its own keys, and {@link #plan} is always called.
   */
  default boolean isSelectable() {
    return true;
  }

  /**
   * Whether the experiment's load runs over links that are delayed by the key {@code roundTrip}.
   */
  default boolean delaysLinks() {
    return false;
  }

  /**
   * Whether the experiment measures latency in its own trials. The confidence intervals of such
   * trials depend on the key {@code repetitions}.
   */
  default boolean hasOwnLoads() {
    return false;
  }

  /**
   * Whether the experiment simulates network delay. If so, the run must measure the actual
   * round-trip time.
   */
  default boolean addsDistance(RunConfig config) {
    return delaysLinks() && CellKeys.linkDelay(config).isPresent();
  }

  /**
   * Whether the experiment can run on remote hosts. It cannot if its trials need every node on the
   * harness's own machine.
   */
  default boolean runsOnHosts() {
    return true;
  }

  /** Whether each host represents a zone and runs one node and one of the coordinators. */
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
   * Returns the sets of clusters and baselines that a trial runs at the same time if there is
   * enough memory.
   *
   * @param specs returns the cluster spec of a cell, with the run's JVM settings applied
   */
  default List<List<MemoryBudget.Need>> pairedSets(
      Plan plan, Trial trial, Function<Cell, ClusterSpec> specs) {
    return List.of();
  }

  /**
   * Returns the experiment's loads whose rate is not set by {@code ratePerSecond}. They are used to
   * estimate heap and disk use.
   */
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

  /** The experiment's configuration keys. */
  List<Setting<?>> keys();

  /** The keys that belong to other experiments but that this experiment also reads. */
  default Set<String> borrowedKeys() {
    return Set.of();
  }

  /** Maps each shared key that this experiment ignores to the key that it reads instead. */
  default Map<String, String> replacedKeys() {
    return Map.of();
  }

  /** The experiment's own key for its replica counts, if it does not read {@code replicas}. */
  default Optional<Setting<List<Integer>>> ownReplicas() {
    return Optional.empty();
  }

  /** The experiment's own key for its flush classes, if it does not read {@code flush}. */
  default Optional<Setting<List<Flush>>> ownFlushes() {
    return Optional.empty();
  }

  /** Throws {@link RunConfig#refusal} for values that cannot work together. */
  default void check(RunConfig config) {}

  /**
   * Whether the experiment keeps data for each append of a load with the run's rate and duration,
   * which limits both.
   */
  default boolean recordsEveryAppend() {
    return false;
  }

  /**
   * Adds the experiment's trials to the draft. New experiments should do so with {@link
   * PlanDraft#trial}.
   */
  void plan(PlanDraft draft);

  /**
   * Returns the experiment's steps in order. Only experiments with their own field in {@link Plan}
   * have steps.
   */
  default List<Step> steps(Plan plan, StepOrder order) {
    return List.of();
  }

  /**
   * Whether a step belongs to this experiment and needs no warm-up. Such a step runs before the
   * loads.
   */
  default boolean isEarly(Plan plan, Step step) {
    return false;
  }

  /** Returns this experiment's task in a step, or empty if it has none. */
  default Optional<Task> task(Plan plan, Step step) {
    return Optional.empty();
  }

  /**
   * Returns the work that this experiment runs at the end of a latency repetition, instead of as a
   * separate task.
   */
  default List<FollowUp> followUps(Plan plan, Step.LoadStep step) {
    return List.of();
  }
}
