package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.LossFinding;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.ToleranceTable;
import io.rvi.bench.experiment.ToleranceTable.Row;
import io.rvi.bench.internal.figures.CellFilter;
import io.rvi.bench.internal.figures.CrashCounts;
import io.rvi.bench.internal.figures.DecisionTables;
import io.rvi.bench.internal.stored.plan.Predictions;
import io.rvi.bench.model.Tolerance;
import io.rvi.bench.stats.ZeroEvents;
import java.util.List;
import java.util.Objects;

/** Summarizes the crash and disk-loss trials of each cell. */
public final class ToleranceTables {

  private ToleranceTables() {}

  /** Builds the tolerance table of a run. The run may be incomplete. */
  public static ToleranceTable of(Plan plan, Findings findings) {
    DecisionTable decision = DecisionTables.of(plan, findings);
    return new ToleranceTable(
        plan.cells().stream()
            .filter(Cell::crashes)
            .map(cell -> row(cell, findings, decision))
            .toList());
  }

  private static Row row(Cell cell, Findings findings, DecisionTable decision) {

    List<CrashFinding> crashes =
        CrashCounts.allTrials(CellFilter.found(findings, cell, CellFinding::crash));
    List<LossFinding> losses = CellFilter.found(findings, cell, CellFinding::loss);
    DecisionTable.Faults faults =
        decision.rows().stream()
            .filter(row -> row.cell().equals(cell.name()))
            .findFirst()
            .orElseThrow()
            .faults();
    Tolerance theory = Predictions.tolerance(cell);
    DecisionTable.Tolerance full = faults.permanentLossFull();
    Integer measuredW = faults.writesResume().measured();
    Integer measuredL = faults.permanentLoss().measured();
    Integer sum = measuredW == null || measuredL == null ? null : measuredW + measuredL;
    int trials = crashes.size() + losses.size();
    int broken =
        (int)
            (crashes.stream().filter(crash -> !crash.audit().clean()).count()
                + losses.stream().filter(LossFinding::promiseBroken).count());
    List<LossFinding.Revival> revived =
        losses.stream().map(LossFinding::revived).filter(Objects::nonNull).toList();
    List<LossFinding.Revival> behind =
        losses.stream().map(LossFinding::leftBehind).filter(Objects::nonNull).toList();
    return new Row(
        cell.name(),
        cell.backend(),
        cell.replicas(),
        cell.minInSync(),
        Predictions.smallestAckSet(cell),
        faults.writesResume(),
        faults.permanentLoss(),
        full == null
            ? DecisionTable.Tolerance.notMeasured(theory.permanentLossFull(), "not measured")
            : full,
        sum,
        sum == null ? null : sum == cell.replicas() - 1,
        crashes.size(),
        losses.size(),
        faults.lost(),
        broken,
        trials == 0 || broken > 0 ? null : ZeroEvents.upperBound95(trials),
        served(revived),
        revived.size(),
        revived.stream().mapToLong(LossFinding.Revival::lost).sum(),
        served(behind),
        behind.size());
  }

  private static int served(List<LossFinding.Revival> revivals) {
    return (int) revivals.stream().filter(LossFinding.Revival::served).count();
  }
}
