package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.LossFinding;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.history.Checker;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Prediction;
import io.rvi.bench.plan.Predictions;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.report.DerivedTables;
import io.rvi.bench.report.Subject;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.verify.CellVerdict;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Predicts, judges and reports the crashes and disk losses that each cell tolerates, and the cost
 * of that tolerance.
 */
public abstract class ToleranceAnalysis implements Analysis {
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
  public void judge(RunData run, RunVerdict verdict) {
    for (ToleranceRow row : ToleranceRow.of(run)) {
      DecisionTable.Faults faults = row.faults();
      CellVerdict cell = verdict.cell(name(), row.cell().name(), row.cell().name());
      cell.addIf(faults.lost() > 0, Severity.UNSAFE, new Warning(Mark.PROMISE_BROKEN));
      cell.addIf(
          Stream.of(faults.writesResume(), faults.permanentLoss(), row.permanentLossFull())
              .anyMatch(DecisionTable.Tolerance::contradicted),
          Severity.CONTRADICTED,
          "the failures survived contradict the declared protocol");
      addUndecided(cell.part(ToleranceFigures.CRASHES), "crashes", faults.writesResume());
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
  public List<DescribedFigure> headlineFigures(RunData run) {
    List<DescribedFigure> figures = new ArrayList<>();
    run.table().rows().forEach(row -> figures.addAll(ToleranceFigures.of(row)));
    figures.addAll(ColocatedColumns.figures(run));
    run.plan().cells().forEach(cell -> figures.addAll(ToleranceFigures.gaps(run, cell)));
    return figures;
  }

  @Override
  public List<Section> tables(RunData run) {
    return ColocatedColumns.sections(run);
  }

  @Override
  public List<DescribedFigure> figures(RunData run) throws IOException {
    List<DescribedFigure> figures = new ArrayList<>(CopyCost.figures(run.plan()));
    for (CellFinding finding : run.findings().cells()) {
      if (finding.crash() != null) {
        figures.addAll(ToleranceFigures.kills(finding, finding.crash()));
        figures.addAll(CrashTimeline.figures(run, finding));
      }
    }
    for (Cell cell : run.plan().cells()) {
      for (DiskRecovery recovery : DiskRecovery.values()) {
        figures.addAll(recovery.figures(run, cell));
      }
    }
    for (Row row : run.table().rows()) {
      FigureId id = new FigureId("tolerance", row.cell(), "loss-share.max95");
      if (row.faults().lostShareMax95() != null) {
        figures.add(
            ToleranceFigures.crashes(row.cell(), row.faults().trials())
                .total(
                    CitedFigure.of(id, row.faults().lostShareMax95(), ""),
                    "Upper 95% bound on the share of crash trials that lose a record, given that none did."));
      }
    }
    return figures;
  }

  @Override
  public Map<String, String> files(RunData run) {
    if (run.plan().cells().stream().noneMatch(Cell::crashes)) {
      return Map.of();
    }

    return Map.of(
        DerivedTables.TOLERANCE, ToleranceRow.columns().text(ToleranceRow.of(run)),
        DerivedTables.TOLERANCE_TRIALS, ToleranceColumns.trialsCsv(run.findings().cells()));
  }

  @Override
  public List<String> sources(FigureId id) {
    return switch (id.experiment()) {
      case "cost" -> id.metric().endsWith(".measured") ? List.of() : List.of(RunFiles.PLAN);
      case "tolerance" ->
          List.of(
              id.metric().endsWith(".theory")
                  ? RunFiles.PLAN
                  : RawCheck.files(
                      id.cell(),
                      id.metric().startsWith("colocated.")
                          ? "(colocated|tolerance).*"
                          : "(crash|loss).*"));
      case "outage", "timeline" -> List.of(RawCheck.files(id.cell(), "crash.*"));
      default -> List.of();
    };
  }

  @Override
  public void check(RunData run, RawCheck check) {
    for (Colocation.Finding found : Colocation.findings(run)) {
      if (found.crash() != null) {
        checkTrials(check, RawCheck.directory(found.cell(), found.fork()), true, found.crash());
      }
    }
    for (CellFinding finding : run.findings().cells()) {
      String raw = RawCheck.directory(finding.cell(), finding.fork());
      if (finding.crash() != null) {
        checkTrials(check, raw, false, finding.crash());
      }
      LossFinding loss = finding.loss();
      if (loss != null) {
        for (LossFinding.Stage stage : loss.stages()) {
          String after = "-after-" + stage.losses() + ".history";
          check.file(raw + "loss-full" + after, lost(stage.lostFull()));
          check.file(raw + "loss-least" + after, lost(stage.lostLeast()));
        }
        checkRevival(check, raw + "loss-least-left-behind.history", loss.leftBehind());
        checkRevival(check, raw + "loss-least-revived.history", loss.revived());
        checkReplacement(check, raw + "loss-replaced-served.history", loss.replaced());
      }
    }
  }

  private static void checkTrials(
      RawCheck check, String raw, boolean isColocated, CrashFinding found) {
    List<CrashFinding> trials = found.allTrials();
    for (int i = 0; i < trials.size(); i++) {
      check.audit(
          raw + CrashFiles.baseName(isColocated, found, i) + ".history", trials.get(i).audit());
    }
  }

  private static RawCheck.FileCheck lost(long stored) {
    return file -> RawCheck.lost(Checker.check(file).lost(), stored);
  }

  /**
   * Checks the disk-replacement trial against its history. The history does not record the writes
   * that were attempted after the replacement, so it cannot confirm that writes stopped.
   */
  private static void checkReplacement(
      RawCheck check, String path, LossFinding.@Nullable Revival replaced) {
    if (replaced != null) {
      check.file(path, lost(replaced.lost()));
      if (replaced.served()) {
        check.file(
            path,
            file ->
                RawCheck.expect(
                    Checker.check(file).unavailable() == 0,
                    "does not show that the log was served"));
      }
    }
  }

  private static void checkRevival(
      RawCheck check, String path, LossFinding.@Nullable Revival revival) {
    if (revival != null) {
      String complaint = "says otherwise whether the log was served";
      boolean served = revival.served();
      check.file(path, lost(revival.lost()));
      check.file(
          path,
          file -> RawCheck.expect((Checker.check(file).unavailable() == 0) == served, complaint));
    }
  }
}
