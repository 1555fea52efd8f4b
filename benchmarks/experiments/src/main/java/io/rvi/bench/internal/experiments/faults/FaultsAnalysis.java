package io.rvi.bench.internal.experiments.faults;

import io.rvi.bench.campaign.FaultFinding;
import io.rvi.bench.internal.analysis.ExperimentAnalysis;
import io.rvi.bench.internal.documents.ExperimentReport;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.judgements.CellVerdict;
import io.rvi.bench.internal.judgements.RunVerdict;
import io.rvi.bench.internal.stored.meaning.Severity;
import io.rvi.bench.stats.Mark;

/** Judges the histories that were recorded under a fault schedule. */
public final class FaultsAnalysis implements ExperimentAnalysis {
  /** The experiment's name in the configuration key {@code experiment}. */
  public static final String NAME = "faults";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (FaultFinding found : FaultTrials.judged(run)) {
      String name = found.trial().cell();
      CellVerdict cell = verdict.cell(name(), name, name + ": faults");
      if (found.violated()) {
        cell.add(Severity.UNSAFE, Mark.PROMISE_BROKEN, "VIOLATED", found.lines().get(0));
      }
      if (!found.conclusive()) {
        cell.add(Severity.INVALID, Mark.FAILED, found.word(), found.lines().get(0));
      }
    }
  }

  @Override
  public ExperimentReport report() {
    return new FaultsReporter();
  }
}
