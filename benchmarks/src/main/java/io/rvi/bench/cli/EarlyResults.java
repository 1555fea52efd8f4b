package io.rvi.bench.cli;

import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Progress;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.engine.StepOrder;

/** Prints the failure results between the last failure trial and the first load. */
final class EarlyResults implements Progress {
  private final Progress progress;
  private final Plan plan;
  private final Runnable print;
  private boolean isDue;

  EarlyResults(Progress progress, Plan plan, Runnable print) {
    this.progress = progress;
    this.plan = plan;
    this.print = print;
  }

  @Override
  public void began(Step step, int number, int of) {
    boolean isEarly = StepOrder.isEarly(plan, step);
    if (isDue && !isEarly) {
      print.run();
    }
    isDue = isEarly;
    progress.began(step, number, of);
  }

  @Override
  public void ended(Step step, String summary) {
    progress.ended(step, summary);
  }
}
