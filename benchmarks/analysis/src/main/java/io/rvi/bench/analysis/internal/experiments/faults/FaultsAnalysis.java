package io.rvi.bench.analysis.internal.experiments.faults;

import io.rvi.bench.analysis.internal.documents.ExperimentReport;
import io.rvi.bench.analysis.internal.engine.ExperimentAnalysis;
import io.rvi.bench.analysis.internal.figures.RunData;
import io.rvi.bench.analysis.internal.judgements.CellVerdict;
import io.rvi.bench.analysis.internal.judgements.RunVerdict;
import io.rvi.bench.analysis.internal.stored.meaning.Severity;
import io.rvi.bench.campaign.FaultFinding;
import io.rvi.bench.stats.Mark;

/** Judges the histories that were recorded under a fault schedule. */
public final class FaultsAnalysis implements ExperimentAnalysis {
  /** The name in key {@code experiment}. */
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
