package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.experiment.LossFinding;
import io.rvi.bench.experiment.ToleranceTable.Row;
import io.rvi.bench.internal.figures.description.TrialRow;
import io.rvi.bench.internal.judgements.RawCheck;
import io.rvi.bench.internal.stored.csv.Csv;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The columns of the tolerance CSV files. The theory columns are empty for a backend that declares
 * no protocol.
 */
final class ToleranceColumns {
  private ToleranceColumns() {}

  /** Returns the columns of the CSV file that has one row per cell. */
  static Csv<Row> cells() {
    return new Csv<Row>()
        .column("cell", Row::cell)
        .column("backend", Row::backend)
        .column("n", Row::replicas)
        .column("m", Row::minInSync)
        .column("ack_set", row -> row.writesResume().hasTheory() ? row.ackSet() : null)
        .column("w_theory", row -> theory(row.writesResume()))
        .column("w_measured", row -> row.writesResume().measured())
        .column("l_theory", row -> theory(row.permanentLoss()))
        .column("l_measured", row -> row.permanentLoss().measured())
        .column("l_full_theory", row -> theory(row.permanentLossFull()))
        .column("l_full_measured", row -> row.permanentLossFull().measured())
        .column("w_plus_l", Row::writesPlusLoss)
        .column("identity", Row::identity)
        .column("crash_trials", Row::crashTrials)
        .column("loss_trials", Row::lossTrials)
        .column("lost", Row::lost)
        .column("broken_trials", Row::brokenTrials)
        .column("broken_share_max95", Row::brokenShareMax95)
        .column("served_at_limit", Row::servedAtLimit)
        .column("revived_at_limit", Row::revivedAtLimit)
        .column("lost_at_limit", Row::lostAtLimit)
        .column("served_left_behind", Row::servedLeftBehind)
        .column("tried_left_behind", Row::triedLeftBehind);
  }

  static @Nullable Integer theory(Tolerance tolerance) {
    return tolerance.hasTheory() ? tolerance.theory() : null;
  }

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
