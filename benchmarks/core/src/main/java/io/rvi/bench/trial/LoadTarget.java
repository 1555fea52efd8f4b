package io.rvi.bench.trial;

import io.rvi.api.Flush;
import io.rvi.bench.finding.TrialException;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A cluster or a baseline that is put under load during a repetition. The methods are called in the
 * order in which they are declared.
 */
public interface LoadTarget extends PairedGroup.Member {
  /** Starts a set of targets, and warms them up until their latency is steady. */
  static void warmUp(PairedGroup<LoadTarget> set, int number, Consumer<String> phases)
      throws InterruptedException {
    set.each(
        LoadTarget::warmsBesideOthers,
        one -> {
          phases.accept("warming up " + (one.warmsBesideOthers() ? "the backends" : one.name()));
          one.start(number);
        });
    phases.accept("waiting for steady latency");
    set.each(LoadTarget::settlesBesideOthers, LoadTarget::settle);
  }

  /** Measures warm targets in rounds. Each round runs one slice (a short part) of every load. */
  static void measureLatency(PairedGroup<LoadTarget> set, int rounds, Consumer<String> phases)
      throws InterruptedException {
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

  /** The payload size of the target's records. */
  int recordBytes();

  /** The memory that the target needs. */
  MemoryBudget.Need need();

  /**
   * Whether the target can warm up at the same time as other targets. This is safe if its warm-up
   * only counts operations, because load from the other targets cannot distort a count.
   */
  default boolean warmsBesideOthers() {
    return false;
  }

  /** Starts the target's processes and runs them until their code is JIT-compiled. */
  void start(int set) throws StartException, TrialException, IOException, InterruptedException;

  /** Whether {@link #settle} can run at the same time as that of other targets. */
  default boolean settlesBesideOthers() {
    return warmsBesideOthers();
  }

  /**
   * Applies the load that will be measured, until it is steady. Called after every target has
   * started.
   */
  default void settle() throws StartException, TrialException, IOException, InterruptedException {}

  /** Lowers a rate until the CPUs carry each of the target's loads. */
  default void limit(CarriedRate rate) throws TrialException, IOException, InterruptedException {}

  /**
   * Waits until the target's replicas are in sync, and moves its leaders back. Called before the
   * slices and before the bursts (short loads at full speed), because any target's warm-up can
   * saturate the CPUs for so long that a leader changes.
   */
  default void level() throws TrialException, IOException, InterruptedException {}

  /**
   * Returns one task for each of the target's latency loads. Each run of a task measures one slice.
   */
  List<StepWork> latencySlices();

  /** Returns those of {@link #latencySlices} whose p99 is still undecided against a limit. */
  default List<StepWork> undecidedSlices(Duration limit) {
    return List.of();
  }

  /** Starts an idle period. No target is under load until {@link #endIdle}. */
  default void beginIdle() throws IOException {}

  /** Ends the idle period. */
  default void endIdle() throws IOException {}

  /**
   * Checks the loads that have run so far, and warms up for the high rate. Applies only if the plan
   * includes a high rate.
   */
  default void settleAtHighRate() throws TrialException, IOException, InterruptedException {}

  /**
   * Returns one task for each of the target's high-rate loads. Each run of a task measures one
   * slice.
   */
  default List<StepWork> highRateSlices() {
    return List.of();
  }

  /** Checks the latency loads, and warms up for bursts if there are any. */
  default void endLatency()
      throws StartException, TrialException, IOException, InterruptedException {}

  /**
   * Returns one task for each of the target's full-speed loads. Each run of a task measures one
   * burst.
   */
  default List<StepWork> bursts() {
    return List.of();
  }

  /** Checks the target's loads and writes their raw files. */
  default void finish() throws StartException, TrialException, IOException, InterruptedException {}

  /** Adds the target's findings to the log. Called after the target has been closed. */
  void record(FindingsLog found, @Nullable String failure);
}
