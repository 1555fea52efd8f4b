package io.rvi.bench.internal.engine;

import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.trial.TrialContext;
import java.util.List;

/**
 * One unit of an experiment's work.
 *
 * @param size for {@code rvi plan}, such as {@code 12 events}; may be empty
 * @param seconds the likely duration on an idle two-core machine
 */
public record Task(String size, double seconds, Work work) {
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
