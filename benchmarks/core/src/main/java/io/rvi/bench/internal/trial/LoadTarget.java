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
  /** Starts and warms a set, and gives each of its loads a slice in every round. */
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

  /** What progress lines call it. */
  String name();

  /** Its flush class; the first, if it has several. */
  Flush flush();

  /** Its nodes. */
  int replicas();

  /** The payload size of its records. */
  int recordBytes();

  /** Its memory. */
  MemoryBudget.Need need();

  /** Whether its warm-up only counts operations, so that another's load cannot mislead it. */
  default boolean warmsBesideOthers() {
    return false;
  }

  /** Starts its processes and gets their code compiled. */
  void start(int set) throws StartException, TrialException, IOException, InterruptedException;

  /** Applies the measured load until it is steady, once every target has started. */
  default void settle() throws StartException, TrialException, IOException, InterruptedException {}

  /**
   * Restores replicas and leaders before slices and before bursts. A warm-up, also a neighbour's,
   * can fill the CPUs for long enough to move a leader.
   */
  default void level() throws TrialException, IOException, InterruptedException {}

  /** Its loads; each call of one takes a slice. */
  List<StepWork> latencySlices();

  /** No target has a load between this and {@link #endIdle}. */
  default void beginIdle() throws IOException {}

  /** Ends the period without load. */
  default void endIdle() throws IOException {}

  /** Checks the loads so far and warms up for the high rate, in a plan that has one. */
  default void settleAtHighRate() throws TrialException, IOException, InterruptedException {}

  /** Its loads at the high rate; each call of one takes a slice. */
  default List<StepWork> highRateSlices() {
    return List.of();
  }

  /** Checks the latency loads, and warms up for bursts if there are any. */
  default void endLatency()
      throws StartException, TrialException, IOException, InterruptedException {}

  /** Its loads at full speed; each call of one takes a burst. */
  default List<StepWork> bursts() {
    return List.of();
  }

  /** Checks its loads and writes their raw files. */
  default void finish() throws StartException, TrialException, IOException, InterruptedException {}

  /** Adds its findings, after it was closed. */
  void record(FindingsLog found, @Nullable String failure);
}
