package io.rvi.bench.internal.trial;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.TrialException;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A cluster or a baseline in a repetition. Its methods are called in the order in which they appear
 * here.
 */
public interface LoadTarget extends PairedGroup.Member {
  /**
   * Starts and warms up a set of targets, and runs one slice of each of their loads in every round.
   */
  static void measureLatency(
      PairedGroup<LoadTarget> set, int number, int rounds, Consumer<String> phases)
      throws InterruptedException {
    set.each(
        LoadTarget::warmsBesideOthers,
        one -> {
          phases.accept("warming up " + (one.warmsBesideOthers() ? "the backends" : one.name()));
          one.start(number);
        });
    phases.accept("waiting for steady latency");
    set.each(LoadTarget::warmsBesideOthers, LoadTarget::settle);
    set.each(LoadTarget::level);
    phases.accept("measuring latency");
    set.inRounds(rounds, LoadTarget::latencySlices);
  }

  /** The name shown in progress lines. */
  String name();

  /** The target's flush class, or the first one if it has several. */
  Flush flush();

  /** The number of nodes. */
  int replicas();

  /** The payload size of its records. */
  int recordBytes();

  /** The memory that the target needs. */
  MemoryBudget.Need need();

  /**
   * Whether the target can warm up while others do. This is safe if its warm-up only counts
   * operations, because their load then cannot distort it.
   */
  default boolean warmsBesideOthers() {
    return false;
  }

  /** Starts its processes and gets their code compiled. */
  void start(int set) throws StartException, TrialException, IOException, InterruptedException;

  /** Applies the measured load until it is steady, once every target has started. */
  default void settle() throws StartException, TrialException, IOException, InterruptedException {}

  /**
   * Restores replicas and leaders before slices and before bursts. Any target's warm-up can
   * saturate the CPUs for long enough to move a leader.
   */
  default void level() throws TrialException, IOException, InterruptedException {}

  /** Returns the target's latency loads. Each call of a load runs one slice. */
  List<StepWork> latencySlices();

  /** Starts an idle period. No target is under load until {@link #endIdle}. */
  default void beginIdle() throws IOException {}

  /** Ends the period without load. */
  default void endIdle() throws IOException {}

  /** Checks the loads so far and warms up for the high rate, in a plan that has one. */
  default void settleAtHighRate() throws TrialException, IOException, InterruptedException {}

  /** Returns the target's loads at the high rate. Each call of a load runs one slice. */
  default List<StepWork> highRateSlices() {
    return List.of();
  }

  /** Checks the latency loads, and warms up for bursts if there are any. */
  default void endLatency()
      throws StartException, TrialException, IOException, InterruptedException {}

  /** Returns the target's loads at full speed. Each call of a load runs one burst. */
  default List<StepWork> bursts() {
    return List.of();
  }

  /** Checks its loads and writes their raw files. */
  default void finish() throws StartException, TrialException, IOException, InterruptedException {}

  /** Adds the target's findings to the log. Called after the target has been closed. */
  void record(FindingsLog found, @Nullable String failure);
}
