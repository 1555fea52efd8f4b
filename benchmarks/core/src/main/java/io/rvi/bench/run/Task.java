package io.rvi.bench.run;

import io.rvi.bench.plan.Cell;
import io.rvi.bench.trial.TrialContext;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;

/**
 * One unit of an experiment's work.
 *
 * @param size the amount of work as {@code rvi plan} shows it, such as {@code 12 events}; may be
 *     empty
 * @param seconds the typical duration on two idle cores
 * @param warmUpSeconds the part of that duration that waits for a steady state; empty if the task
 *     measures no load
 * @param isEarly whether the task needs no warm-up, and so runs before the loads
 */
public record Task(
    String size, double seconds, OptionalDouble warmUpSeconds, boolean isEarly, Work work) {
  /** A task that warms clusters up and measures loads on them. */
  public Task(String size, double seconds, double warmUpSeconds, Work work) {
    this(size, seconds, OptionalDouble.of(warmUpSeconds), false, work);
  }

  /** A task without a warm-up. */
  public Task(String size, double seconds, Work work) {
    this(size, seconds, OptionalDouble.empty(), false, work);
  }

  /**
   * Returns a copy of this task that runs at the start of the run, together with the failure trials
   * that need no warm-up.
   */
  public Task early() {
    return new Task(size, seconds, warmUpSeconds, true, work);
  }

  /** Returns the typical duration if the warm-ups take only a share of their usual time. */
  Duration likely(double warmUpShare) {
    return Duration.ofMillis(Math.round(1e3 * (seconds - saved(warmUpShare))));
  }

  /** Like {@link #likely}, but from fast cores to slow ones. */
  public TimeRange range(List<Cell> cells, double warmUpShare) {
    double saved = saved(warmUpShare);
    return warmUpSeconds.isEmpty()
        ? TimeRange.ofStarts(seconds)
        : TimeRange.ofLoads(seconds - saved, warmUpSeconds.getAsDouble() - saved, cells);
  }

  private double saved(double warmUpShare) {
    return warmUpSeconds.orElse(0) * (1 - warmUpShare);
  }

  /** The work that a task performs. */
  @FunctionalInterface
  public interface Work {
    /**
     * Performs the work, records its findings (including failures), and returns one line of
     * progress.
     */
    String run(TrialContext trial) throws InterruptedException;
  }
}
