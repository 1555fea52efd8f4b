package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.analysis.TrialRow;
import io.rvi.bench.bundle.Csv;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.LossFinding;
import io.rvi.bench.verify.RawCheck;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The columns of the CSV file of the crash and disk-loss trials. */
final class ToleranceColumns {
  private ToleranceColumns() {}

  /** Returns the text of the CSV file that has one row per crash trial or disk-loss trial. */
  static String trialsCsv(List<CellFinding> findings) {
    return new Csv<TrialRow<CellFinding, Object>>()
        .column("cell", row -> row.cluster().cell())
        .column("fork", row -> row.cluster().fork())
        .column("kind", either(crash -> "crash", loss -> "loss"))
        .column("variant", either(CrashFinding::variant, LossFinding::variant))
        .column("seed", either(CrashFinding::seed, LossFinding::seed))
        .column(
            "survived",
            either(
                crash -> crash.undecided() == null ? (Integer) crash.writesResume() : null,
                LossFinding::permanentLoss))
        .column("survived_full", either(crash -> null, LossFinding::permanentLossFull))
        .column(
            "decides",
            either(crash -> crash.undecided() == null, loss -> loss.decides(loss.permanentLoss())))
        .column(
            "acked",
            either(crash -> crash.audit().acked(), loss -> loss.ackedLeast() + loss.ackedFull()))
        .column(
            "lost",
            either(
                crash -> crash.audit().lost(),
                loss -> loss.stages().get(loss.stages().size() - 1).lostLeast()))
        .column(
            "verdict",
            either(
                crash -> crash.audit().clean() ? "SAFE" : "BROKEN",
                loss -> loss.promiseBroken() ? "BROKEN" : "SAFE"))
        .column(
            "raw",
            row -> RawCheck.directory(row.cluster().cell(), row.cluster().fork()) + history(row))
        .column(
            "at_risk",
            either(
                crash -> crash.audit().lastFault() == null ? null : (Long) crash.audit().atRisk(),
                loss -> null))
        .text(TrialRow.of(findings, ToleranceColumns::trials));
  }

  private static String history(TrialRow<CellFinding, Object> row) {
    if (!(row.trial() instanceof CrashFinding trial)) {
      return "loss-*.history";
    }
    CrashFinding found = Objects.requireNonNull(row.cluster().crash());
    return CrashFiles.baseName(false, found, found.allTrials().indexOf(trial)) + ".history";
  }

  private static List<Object> trials(CellFinding finding) {
    return Stream.<Object>concat(
            Stream.ofNullable(finding.crash()).flatMap(crash -> crash.allTrials().stream()),
            Stream.ofNullable(finding.loss()))
        .toList();
  }

  private static Csv.Field<TrialRow<CellFinding, Object>> either(
      Csv.Field<CrashFinding> ofCrash, Csv.Field<LossFinding> ofLoss) {
    return row ->
        row.trial() instanceof CrashFinding crash
            ? ofCrash.of(crash)
            : ofLoss.of((LossFinding) row.trial());
  }
}
