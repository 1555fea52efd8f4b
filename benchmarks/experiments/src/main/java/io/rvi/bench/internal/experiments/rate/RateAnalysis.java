package io.rvi.bench.internal.experiments.rate;

import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.RateFinding;
import io.rvi.bench.experiment.RatePlan;
import io.rvi.bench.experiment.RateTable;
import io.rvi.bench.experiment.RungVerdict;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.analysis.ExperimentAnalysis;
import io.rvi.bench.internal.analysis.StepOrder;
import io.rvi.bench.internal.analysis.Subject;
import io.rvi.bench.internal.documents.ExperimentReport;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.judgements.CellVerdict;
import io.rvi.bench.internal.judgements.RunVerdict;
import io.rvi.bench.internal.stored.plan.Rules;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Determines the order of the rate sweeps, and judges their loads. */
public final class RateAnalysis implements ExperimentAnalysis {
  /** The experiment's name in the {@code experiment} setting. */
  public static final String NAME = "rate";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Optional<Subject> subject() {
    return Optional.of(Subject.RATES);
  }

  @Override
  public boolean usesWorkloadKeys() {
    return true;
  }

  @Override
  public List<Step> steps(Plan plan, StepOrder order) {
    RatePlan own = plan.rate();
    return own == null
        ? List.of()
        : order.repeated(
            own.clusters(), own.cells(), (cell, fork) -> List.of(new Step.RateStep(cell, fork)));
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (RateFinding found : run.findings().rate()) {
      CellVerdict cell =
          verdict.cell(
              name(), found.cell(), "rate, " + found.cell() + ", cluster " + (found.fork() + 1));
      cell.addTrial(found.failure(), null);
      RatePlan plan = run.plan().rate();
      Predicate<LoadFinding> isOverload =
          load ->
              plan != null
                  && Rules.of(run.plan()).groupsHighRates()
                  && RungVerdict.of(load, plan) != RungVerdict.HELD;
      List<LoadFinding> loads = found.rungs().stream().map(RateFinding.Rung::load).toList();
      cell.addAudits(loads.stream().filter(isOverload.negate()).toList(), "loads");
      cell.addAuditsOfOverloads(loads.stream().filter(isOverload).toList());
    }
    for (RateTable.Sustained one : RateTables.of(run.plan(), run.findings()).sustained()) {
      verdict.cell(name(), one.cell(), "rate, " + one.cell()).addMarks(one.rate().marks());
    }
    SustainedRate.medians(run.plan(), run.findings())
        .forEach(
            (cell, median) -> verdict.cell(name(), cell, "rate, " + cell).addMarks(median.marks()));
  }

  @Override
  public ExperimentReport report() {
    return new RateReporter();
  }
}
