package io.rvi.bench.internal.experiments.tolerance.report;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.internal.analysis.RunData;
import io.rvi.bench.internal.document.Section;
import io.rvi.bench.internal.experiments.tolerance.Colocation;
import io.rvi.bench.internal.report.Columns;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.List;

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
    List<String> notes = new ArrayList<>();
    notes.add("Crashes and disk losses: the number tolerated (in parentheses: theory only).");
    notes.add(
        "Stalls: the longest gap in writes after a crash, on cold JVMs; - where writes stop.");
    Columns<Row> c = new Columns<>();
    c.show("cell", row -> row.cell().name());
    c.show("replicas", row -> row.cell().replicas()).number();
    c.show("crashes", row -> DecisionColumns.measuredOrTheory(row.faults().writesResume()))
        .number();
    if (!Colocation.findings(run).isEmpty()) {
      notes.add("Co-located: crashes tolerated if the replicas' machines also run ZooKeeper.");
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
    c.show(
            "follower stall",
            row ->
                ToleranceFigures.followerStall(run, row.cell())
                    .map(CitedFigure::shortText)
                    .orElse(null))
        .number();
    c.show("leader stall", row -> row.faults().outage()).number();
    c.show("records lost", row -> row.faults().lost() + " of " + row.faults().acked())
        .number()
        .dropOrder(2);
    return List.of(c.section("Failures tolerated", "", rows, notes));
  }
}
