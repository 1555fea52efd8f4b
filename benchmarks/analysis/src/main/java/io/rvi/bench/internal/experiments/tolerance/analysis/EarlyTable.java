package io.rvi.bench.internal.experiments.tolerance.analysis;

import io.rvi.bench.analysis.internal.RunData;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.report.internal.Columns;
import io.rvi.bench.report.internal.document.Section;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The failure results that a run prints before it measures latency. */
final class EarlyTable {
  private EarlyTable() {}

  private record Row(Cell cell, DecisionTable.Faults faults) {}

  /** Empty if the run has no crash trials. */
  static List<Section> of(RunData run) {
    List<Row> rows = new ArrayList<>();
    for (DecisionTable.Row row : run.table().rows()) {
      run.plan().cells().stream()
          .filter(cell -> cell.crashes() && cell.name().equals(row.cell()))
          .forEach(cell -> rows.add(new Row(cell, row.faults())));
    }
    if (rows.isEmpty()) {
      return List.of();
    }
    List<String> notes = commonNotes(rows);
    Columns<Row> c = new Columns<>();
    c.show("cell", row -> row.cell().name());
    c.show("replicas", row -> row.cell().replicas()).number();
    c.show("crashes", row -> DecisionColumns.measuredOrTheory(row.faults().writesResume()))
        .number();
    if (!Colocation.findings(run).isEmpty()) {
      notes.add(
          "Crashes assume that ZooKeeper has machines of its own; co-located, it runs on the replicas'.");
      c.show(
              "co-located",
              row ->
                  row.cell().declaration().zooKeeper()
                      ? DecisionColumns.measuredOrTheory(Colocation.tolerance(run, row.cell()))
                      : null)
          .number()
          .dropOrder(1);
    }
    c.show("disk losses", row -> DecisionColumns.measuredOrTheory(row.faults().permanentLoss()))
        .number();
    if (rows.stream().anyMatch(row -> fromOneDisk(run, row) != null)) {
      notes.add(
          "From one disk: after all replicas but one lost their disks while in sync, and restarted empty.");
      c.show("from one disk", row -> fromOneDisk(run, row)).dropOrder(3);
    }
    c.show(
            "follower stall",
            row ->
                ToleranceFigures.followerStall(run, row.cell())
                    .map(stall -> stall.figure().shortText())
                    .orElse(null))
        .number();
    c.show(
            "leader stall",
            row -> row.faults().outage().value() == null ? null : row.faults().outage())
        .number();
    c.show("records lost", row -> row.faults().lost() + " of " + row.faults().acked())
        .number()
        .dropOrder(2);
    return List.of(c.section("Failures tolerated", "", rows, notes));
  }

  private static List<String> commonNotes(List<Row> rows) {
    List<String> notes = new ArrayList<>();
    notes.add(
        "Crashes and disk losses: the number tolerated in the worst case (in parentheses: theory only).");
    notes.add(
        "Stalls: the longest gap in writes in the crash trials, on cold JVMs; they depend on failureDetection.");
    notes.add("Records lost: in the crash trials. -: does not apply, or writes stop.");
    if (rows.stream()
        .anyMatch(
            row ->
                row.cell().declaresProtocol()
                    && Replication.of(row.cell()) == Replication.IN_SYNC_SET)) {
      notes.add("min.insync.replicas is 1 unless the cell's name has it, as in -m2.");
    }
    return notes;
  }

  private static @Nullable String fromOneDisk(RunData run, Row row) {
    return DiskRecovery.IN_SYNC.trials(run, row.cell()).stream()
        .map(DiskRecovery::outcome)
        .findFirst()
        .orElse(null);
  }
}
