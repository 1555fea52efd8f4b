package io.rvi.bench.internal.experiments.latency;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.trial.FindingsLog;
import io.rvi.bench.internal.trial.Room;
import io.rvi.bench.internal.trial.StepWork;
import io.rvi.bench.internal.trial.Together;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cluster or a baseline in a repetition. Its methods are called in the order in which they appear
 * here.
 */
interface Contender extends Together.Member {
  /** What progress lines call it. */
  String name();

  Flush flush();

  int replicas();

  Room.Need need();

  /** Starts its processes and gets their code compiled. */
  void start(int set) throws StartException, TrialException, IOException, InterruptedException;

  /** Applies the measured load until it is steady, once every contender has started. */
  default void settle() throws StartException, TrialException, IOException, InterruptedException {}

  /**
   * Restores replicas and leaders before slices and before bursts. A warm-up, also a neighbour's,
   * can fill the CPUs for long enough to move a leader.
   */
  default void level() throws TrialException, IOException, InterruptedException {}

  /** Its loads; each call of one takes a slice. */
  List<StepWork> latencySlices();

  /** No contender has a load between this and {@link #endIdle}. */
  default void beginIdle() throws IOException {}

  default void endIdle() throws IOException {}

  /** Checks the latency loads, and warms up for bursts if there are any. */
  default void endLatency()
      throws StartException, TrialException, IOException, InterruptedException {}

  /** Its loads at full speed; each call of one takes a burst. */
  default List<StepWork> bursts() {
    return List.of();
  }

  default void finish() throws StartException, TrialException, IOException, InterruptedException {}

  /** Adds its findings, after it was closed. */
  void record(FindingsLog found, @Nullable String failure);
}
