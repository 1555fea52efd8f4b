package io.rvi.bench.experiment.slow;

import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.plan.SlowLevels;
import io.rvi.bench.plan.SlowPlan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.StepOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the steps of the slow-follower experiment. Within a repetition, the steps with the same
 * record size run together as one trial, in which their clusters take turns.
 */
public final class SlowSteps {
  private SlowSteps() {}

  /** Returns a step with the slowdowns that apply to the cell, in the given order. */
  public static Step.SlowStep step(Cell cell, int fork, List<SlowLevel> levels) {
    return new Step.SlowStep(
        cell, fork, levels.stream().filter(one -> SlowLevels.appliesTo(one, cell)).toList());
  }

  /**
   * Returns the steps of all repetitions. Within a repetition, all cells run their slowdowns in the
   * same shuffled order.
   */
  static List<Step> paired(SlowPlan slow, StepOrder order) {
    List<Step> steps = new ArrayList<>();
    for (int fork = 0; fork < slow.clusters(); fork++) {
      List<SlowLevel> levels = order.shuffled(slow.levels());
      for (Cell cell : order.shuffled(slow.cells())) {
        Step.SlowStep step = step(cell, fork, levels);
        if (!step.levels().isEmpty()) {
          steps.add(step);
        }
      }
    }
    return steps;
  }

  /**
   * Returns the steps whose clusters are measured together with the cluster of {@code own},
   * including {@code own} itself.
   */
  public static List<Step.SlowStep> together(Plan plan, Step.SlowStep own) {
    return !plan.steps().contains(own)
        ? List.of(own)
        : plan.steps().stream()
            .filter(one -> one instanceof Step.SlowStep && one.fork() == own.fork())
            .map(Step.SlowStep.class::cast)
            .filter(one -> one.cell().recordBytes() == own.cell().recordBytes())
            .toList();
  }
}
