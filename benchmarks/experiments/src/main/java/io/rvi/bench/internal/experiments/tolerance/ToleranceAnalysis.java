package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Prediction;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.experiment.ToleranceTable;
import io.rvi.bench.experiment.internal.marks.Warning;
import io.rvi.bench.internal.analysis.ExperimentAnalysis;
import io.rvi.bench.internal.analysis.Subject;
import io.rvi.bench.internal.documents.ExperimentReport;
import io.rvi.bench.internal.figures.Pairing;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.judgements.CellVerdict;
import io.rvi.bench.internal.judgements.RunVerdict;
import io.rvi.bench.internal.stored.meaning.Severity;
import io.rvi.bench.internal.stored.plan.Predictions;
import io.rvi.bench.internal.stored.plan.Repetitions;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Predicts the crashes and disk losses that each cell tolerates, and judges the counts. */
public final class ToleranceAnalysis implements ExperimentAnalysis {
  /** The experiment's name in the {@code experiment} setting. */
  public static final String NAME = "tolerance";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Optional<Subject> subject() {
    return Optional.of(Subject.FAILURE_COUNTS);
  }

  @Override
  public List<Prediction> predictions(Plan plan) {
    List<Prediction> predictions = new ArrayList<>();
    for (Cell cell : plan.cells()) {
      predictions.addAll(Predictions.of(cell));
      int theory = Colocation.theory(cell);
      if (cell.crashes() && cell.declaration().zooKeeper() && theory != Predictions.NO_THEORY) {
        String basis =
            "min(n - m, floor(z/2)), m = " + cell.minInSync() + ", " + Colocation.machines(cell);
        predictions.add(new Prediction(cell.name(), "W_colocated", theory, "crashes", basis));
      }
    }
    return predictions;
  }

  @Override
  public boolean isEarly(Plan plan, Step step) {
    // An early step runs before the measured loads. If cells do not share clusters, each cell's
    // step also runs the cell's load, so it cannot be early.
    return step instanceof Step.CellStep
        && Repetitions.of(plan).sharesClusters()
        && !Pairing.haltsNodes(plan);
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (ToleranceTable.Row row : ToleranceTables.of(run.plan(), run.findings()).rows()) {
      CellVerdict cell = verdict.cell(name(), row.cell(), row.cell());
      cell.addIf(row.lost() > 0, Severity.UNSAFE, new Warning(Mark.PROMISE_BROKEN));
      cell.addIf(
          Stream.of(row.writesResume(), row.permanentLoss(), row.permanentLossFull())
              .anyMatch(DecisionTable.Tolerance::contradicted),
          Severity.CONTRADICTED,
          "the failures survived contradict the declared protocol");
      addUndecided(cell.part(ToleranceFigures.CRASHES), "crashes", row.writesResume());
    }
    for (Colocation.Finding found : Colocation.findings(run)) {
      CellVerdict cell = verdict.cell(name(), found.cell(), found.cell() + ": co-located");
      cell.addTrial(found.failure(), null);
      if (found.crash() != null) {
        found.crash().allTrials().forEach(trial -> cell.addTrial(null, trial.audit()));
      }
    }
    for (Cell planned : run.plan().cells()) {
      // A majority protocol guarantees nothing once a majority has lost its disks. An in-sync set
      // protocol, however, must lose no record while one in-sync replica survives.
      verdict
          .cell(name(), planned.name(), planned.name() + ": replaced disks")
          .addIf(
              Replication.of(planned) == Replication.IN_SYNC_SET
                  && DiskRecovery.IN_SYNC.trials(run, planned).stream()
                      .anyMatch(one -> one.lost() > 0),
              Severity.UNSAFE,
              new Warning(Mark.PROMISE_BROKEN));
      DecisionTable.Tolerance seen = Colocation.tolerance(run, planned);
      CellVerdict cell =
          verdict.cell(name(), planned.name(), planned.name()).part(ToleranceFigures.MACHINES);
      cell.addIf(
          seen.contradicted(),
          Severity.CONTRADICTED,
          "the machine failures survived contradict theory");
      addUndecided(cell, "machine failures", seen);
    }
  }

  private static void addUndecided(CellVerdict cell, String what, DecisionTable.Tolerance seen) {
    if (seen.undecided()) {
      cell.add(Severity.DEGRADED, null, what + " undecided", what + " survived: " + seen.remark());
    }
  }

  @Override
  public ExperimentReport report() {
    return new ToleranceReporter();
  }
}
