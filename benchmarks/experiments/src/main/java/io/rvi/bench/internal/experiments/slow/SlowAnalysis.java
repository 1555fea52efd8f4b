package io.rvi.bench.internal.experiments.slow;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.SlowFinding;
import io.rvi.bench.experiment.SlowPlan;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.analysis.ExperimentAnalysis;
import io.rvi.bench.internal.analysis.StepOrder;
import io.rvi.bench.internal.documents.ExperimentReport;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.judgements.CellVerdict;
import io.rvi.bench.internal.judgements.RunVerdict;
import io.rvi.bench.internal.stored.meaning.Severity;
import io.rvi.bench.stats.Mark;
import java.util.List;

/** Determines the order of the slowdowns (called levels in the code), and judges their trials. */
public final class SlowAnalysis implements ExperimentAnalysis {
  /** The experiment's name in the {@code experiment} setting. */
  public static final String NAME = "slow";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<Step> steps(Plan plan, StepOrder order) {
    SlowPlan own = plan.slow();
    return own == null ? List.of() : SlowSteps.paired(own, order);
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (SlowFinding found : run.findings().slow()) {
      CellVerdict cell =
          verdict.cell(
              name(), found.cell(), "slow, " + found.cell() + ", cluster " + (found.fork() + 1));
      cell.addTrial(found.failure(), found.audit());
      List<List<Mark>> marks =
          run.findings().slow().stream()
              .filter(other -> other.cell().equals(found.cell()))
              .map(SlowFinding::marks)
              .toList();
      cell.addMarks(found.marks().stream().filter(Mark.ofMedian(marks)::contains).toList());
      for (SlowFinding.Level level : found.levels()) {
        String label = level.level().label();
        cell.part(label)
            .addIf(
                level.voidBecause() != null,
                Severity.DEGRADED,
                label + " void",
                level.voidBecause());
      }
    }
    SlowPlan plan = run.plan().slow();
    for (Cell cell : plan == null ? List.<Cell>of() : plan.cells()) {
      verdict
          .cell(name(), cell.name(), "slow, " + cell.name())
          .addIfApart(SlowRatios.wasApart(run, cell));
    }
    // The trials with matched windows give all backends the same large in-flight limits, and only
    // help to explain the main trials. Their warning marks and void results therefore affect only
    // their figures, and not the run's verdict.
    for (SlowFinding found : SlowReporter.matched(run)) {
      String where = "slow, " + found.cell() + ", matched windows, cluster " + (found.fork() + 1);
      verdict.cell(name(), found.cell(), where).addTrial(found.failure(), found.audit());
    }
  }

  @Override
  public ExperimentReport report() {
    return new SlowReporter();
  }
}
