package io.rvi.bench.internal.experiments.durability;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.experiment.DurabilityFinding;
import io.rvi.bench.experiment.DurabilityPlan;
import io.rvi.bench.experiment.DurabilityTable;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.experiment.internal.marks.Warning;
import io.rvi.bench.internal.analysis.ExperimentAnalysis;
import io.rvi.bench.internal.analysis.StepOrder;
import io.rvi.bench.internal.analysis.Subject;
import io.rvi.bench.internal.documents.ExperimentReport;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.judgements.CellVerdict;
import io.rvi.bench.internal.judgements.RunVerdict;
import io.rvi.bench.internal.stored.meaning.Severity;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Determines the order of the durability trials, and judges the record losses that they found. */
public final class DurabilityAnalysis implements ExperimentAnalysis {
  /** The experiment's name in the configuration key {@code experiment}. */
  public static final String NAME = "durability";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Optional<Subject> subject() {
    return Optional.of(Subject.POWER_LOSSES);
  }

  @Override
  public List<Step> steps(Plan plan, StepOrder order) {
    DurabilityPlan own = plan.durability();
    List<Step> steps = new ArrayList<>();
    for (int fork = 0; own != null && fork < own.trials(); fork++) {
      List<Step> round = new ArrayList<>();
      for (Cell cell : own.cells()) {
        for (DurabilityEvent event : own.events()) {
          if (event.appliesTo(cell)) {
            round.add(new Step.DurabilityStep(cell, event, fork));
          }
        }
      }
      steps.addAll(order.shuffled(round));
    }
    return steps;
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (DurabilityFinding found : run.findings().durability()) {
      verdict
          .cell(name(), found.cell(), found.directory())
          .part(found.event().label())
          .addIf(found.failure() != null, Severity.DEGRADED, "void trial", found.failure());
    }
    for (DurabilityTable.Row row : DurabilityTables.of(run.plan(), run.findings()).rows()) {
      String event = row.event().label();
      CellVerdict cell = verdict.cell(name(), row.cell(), row.cell() + ": " + event).part(event);
      cell.addIf(
          row.trials() == 0,
          Severity.INVALID,
          new Warning(Mark.FAILED, "no trial was carried through"));
      if (row.broken() > 0) {
        String label = Mark.PROMISE_BROKEN.label();
        cell.add(
            Severity.UNSAFE,
            Mark.PROMISE_BROKEN,
            label,
            label + " in " + row.broken() + " of " + row.trials() + " trials");
      }
      cell.addIf(!row.countsAgree(), Severity.DEGRADED, "the two counts of lost records differ");
    }
  }

  @Override
  public ExperimentReport report() {
    return new DurabilityReporter();
  }
}
