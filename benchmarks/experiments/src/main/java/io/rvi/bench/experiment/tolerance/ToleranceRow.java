package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.CrashCounts;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Csv;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.DecisionTable.Tolerance;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.LossFinding;
import io.rvi.bench.finding.LossFinding.Revival;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Predictions;
import io.rvi.bench.stats.ZeroEvents;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The failures that one cell survives, as measured and in theory. W is the number of crashes after
 * which writes still resume. L is the number of disk losses survived in the worst case, and L_full
 * the number survived with all replicas in sync.
 *
 * @param crashes the crash-and-restart trials, which must not lose records
 * @param losses the disk-loss trials
 */
record ToleranceRow(
    Cell cell, DecisionTable.Faults faults, List<CrashFinding> crashes, List<LossFinding> losses) {

  /** Returns one row for each cell with crashes, in the plan's order. The run may be incomplete. */
  static List<ToleranceRow> of(RunData run) {
    return run.plan().cells().stream().filter(Cell::crashes).map(cell -> of(run, cell)).toList();
  }

  private static ToleranceRow of(RunData run, Cell cell) {
    return new ToleranceRow(
        cell,
        run.table().rows().stream()
            .filter(row -> row.cell().equals(cell.name()))
            .findFirst()
            .orElseThrow()
            .faults(),
        CrashCounts.allTrials(CellFilter.found(run.findings(), cell, CellFinding::crash)),
        CellFilter.found(run.findings(), cell, CellFinding::loss));
  }

  /** Returns the columns. Those of the theory are empty for a backend that declares no protocol. */
  static Csv<ToleranceRow> columns() {
    return new Csv<ToleranceRow>()
        .column("cell", row -> row.cell.name())
        .column("backend", row -> row.cell.backend())
        .column("n", row -> row.cell.replicas())
        .column("m", row -> row.cell.minInSync())
        .column("ack_set", ToleranceRow::smallestAckSet)
        .column("w_theory", row -> theory(row.faults.writesResume()))
        .column("w_measured", row -> row.faults.writesResume().measured())
        .column("l_theory", row -> theory(row.faults.permanentLoss()))
        .column("l_measured", row -> row.faults.permanentLoss().measured())
        .column("l_full_theory", row -> theory(row.permanentLossFull()))
        .column("l_full_measured", row -> row.permanentLossFull().measured())
        .column("w_plus_l", ToleranceRow::writesPlusLoss)
        .column("identity", ToleranceRow::identity)
        .column("crash_trials", row -> row.crashes.size())
        .column("loss_trials", row -> row.losses.size())
        .column("lost", row -> row.faults.lost())
        .column("broken_trials", ToleranceRow::brokenTrials)
        .column("broken_share_max95", ToleranceRow::brokenShareMax95)
        .column("served_at_limit", row -> row.atLimit().filter(Revival::served).count())
        .column("revived_at_limit", row -> row.atLimit().count())
        .column("lost_at_limit", row -> row.atLimit().mapToLong(Revival::lost).sum())
        .column("served_left_behind", row -> row.leftBehind().filter(Revival::served).count())
        .column("tried_left_behind", row -> row.leftBehind().count());
  }

  static @Nullable Integer theory(Tolerance tolerance) {
    return tolerance.hasTheory() ? tolerance.theory() : null;
  }

  Tolerance permanentLossFull() {
    Tolerance full = faults.permanentLossFull();
    return full == null
        ? Tolerance.notMeasured(Predictions.tolerance(cell).permanentLossFull(), "not measured")
        : full;
  }

  private @Nullable Integer smallestAckSet() {
    return faults.writesResume().hasTheory() ? Predictions.smallestAckSet(cell) : null;
  }

  /** W + L as measured; null unless both are measured. */
  private @Nullable Integer writesPlusLoss() {
    Integer measuredW = faults.writesResume().measured();
    Integer measuredL = faults.permanentLoss().measured();
    return measuredW == null || measuredL == null ? null : measuredW + measuredL;
  }

  /** Whether W + L equals the replica count minus one; null unless both are measured. */
  private @Nullable Boolean identity() {
    Integer sum = writesPlusLoss();
    return sum == null ? null : sum == cell.replicas() - 1;
  }

  private long brokenTrials() {
    return crashes.stream().filter(crash -> !crash.audit().clean()).count()
        + losses.stream().filter(LossFinding::promiseBroken).count();
  }

  /** The upper 95% bound on the share of trials that break a guarantee; null if one did. */
  private @Nullable Double brokenShareMax95() {
    int trials = crashes.size() + losses.size();
    return trials == 0 || brokenTrials() > 0 ? null : ZeroEvents.upperBound95(trials);
  }

  /**
   * The tests of whether the survivors of the predicted L disk losses serve the log to its end. The
   * other trials only checked the disks.
   */
  private Stream<Revival> atLimit() {
    return losses.stream().flatMap(loss -> Stream.ofNullable(loss.revived()));
  }

  /**
   * The tests of whether the replicas that were down while records were written later serve the log
   * without the replicas that acknowledged those records. They must never do so.
   */
  private Stream<Revival> leftBehind() {
    return losses.stream().flatMap(loss -> Stream.ofNullable(loss.leftBehind()));
  }
}
