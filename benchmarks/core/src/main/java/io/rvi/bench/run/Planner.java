package io.rvi.bench.run;

import io.rvi.bench.plan.Plan;
import io.rvi.bench.report.Analyses;

/** Orders the steps of a plan and adds what theory expects. */
public final class Planner {
  private Planner() {}

  /** Builds a plan, and gives it its steps and predictions. */
  public static Plan plan(Plan.Builder wanted) {
    Plan unordered = wanted.build();
    if (unordered.repetitions() < 1) {
      throw new IllegalArgumentException(
          "repetitions are 1 or more, not " + unordered.repetitions());
    }
    return unordered.toBuilder()
        .steps(StepOrder.of(unordered))
        .predictions(Analyses.predictions(unordered))
        .build();
  }
}
