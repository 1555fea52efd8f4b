package io.rvi.bench.internal.engine;

import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.trial.TrialContext;
import java.time.Duration;
import java.util.List;

/**
 * One unit of an experiment's work.
 *
 * @param size for {@code rvi plan}, such as {@code 12 events}; may be empty
 * @param seconds the likely duration on an idle two-core machine
 * @param scalableSeconds the part of it that lower JIT thresholds shorten
 * @param isEarly whether, as one of the plan's extras, it runs before the steps and not after them
 */
public record Task(
    String size, double seconds, double scalableSeconds, boolean isEarly, Work work) {
  /** A task in its usual place. */
  public Task(String size, double seconds, double scalableSeconds, Work work) {
    this(size, seconds, scalableSeconds, false, work);
  }

  /** A task whose duration does not depend on JIT thresholds. */
  public Task(String size, double seconds, Work work) {
    this(size, seconds, 0, work);
  }

  /** This task, run with the other failure trials at the start. */
  public Task early() {
    return new Task(size, seconds, scalableSeconds, true, work);
  }

  /** Compiling takes as long as before, so a quarter of the thresholds only halves a warm-up. */
  Duration likely(double thresholdScaling) {
    double saved = scalableSeconds * (1 - Math.sqrt(thresholdScaling));
    return Duration.ofMillis(Math.round(1e3 * (seconds - saved)));
  }

  /** The work itself. */
  @FunctionalInterface
  public interface Work {
    /** Records its findings, failures included, and returns one line of progress. */
    String run(TrialContext trial) throws InterruptedException;
  }

  /** The tasks that a step consists of. */
  public static List<Task> of(Plan plan, Step step) {
    return Experiments.collect(experiment -> experiment.task(plan, step).stream().toList());
  }
}
