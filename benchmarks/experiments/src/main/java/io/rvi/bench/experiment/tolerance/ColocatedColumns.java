package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.analysis.CrashCounts;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.DecisionTable.Tolerance;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Column;
import io.rvi.bench.report.Columns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The figures and the table for cells whose ZooKeeper servers run on the replicas' machines. */
final class ColocatedColumns {
  private ColocatedColumns() {}

  /** A table row with the results of one cell. */
  record Row(Cell cell, Tolerance tolerance, List<CrashFinding> crashes) {
    @Nullable Long total(ToLongFunction<AckAudit> count) {
      return crashes.isEmpty()
          ? null
          : (Long) crashes.stream().map(CrashFinding::audit).mapToLong(count).sum();
    }

    Optional<Figure> figure(@Nullable Number value, String unit, int trials) {
      return Optional.ofNullable(value)
          .map(
              one ->
                  Figure.of(one.doubleValue(), unit, trials).withRemark(Colocation.machines(cell)));
    }
  }

  static List<Row> rows(RunData run) {
    return run.plan().cells().stream()
        .filter(cell -> cell.declaration().zooKeeper())
        .map(
            cell ->
                new Row(
                    cell,
                    Colocation.tolerance(run, cell),
                    CrashCounts.allTrials(Colocation.crashes(run, cell))))
        .toList();
  }

  static List<DescribedFigure> figures(RunData run) {
    return columns()
        .described(
            rows(run),
            row ->
                Measurement.ofTrials(ToleranceFigures.NAME, row.cell().name(), row.crashes().size())
                    .part(ToleranceFigures.MACHINES)
                    .under(Measurement.Condition.FAILURE_DETECTION));
  }

  private static Columns<Row> columns() {
    Columns<Row> c = new Columns<>(row -> "tolerance/" + row.cell().name() + "/colocated.");
    c.show("cell", row -> row.cell().name());
    c.show("min ISR", row -> row.cell().minInSync()).number();
    c.show("machines", row -> row.cell().replicas()).number();
    c.show("with ZooKeeper", row -> Colocation.servers(row.cell().replicas())).number();
    c.show("in theory", row -> ToleranceRow.theory(row.tolerance()))
        .citeAs(
            "writes-resume.theory",
            row -> row.figure(ToleranceRow.theory(row.tolerance()), "crashes", 1))
        .means(
            "Machines that can fail while writes continue, with ZooKeeper on the replicas' machines, in theory.")
        .theory();
    c.show(
            "crashes survived",
            row -> row.tolerance().undecided() ? CrashCounts.UNDECIDED : row.tolerance().measured())
        .citeAs(
            "writes-resume.measured",
            row ->
                row.tolerance().undecided()
                    ? Optional.of(Figure.missing("crashes", row.tolerance().remark()))
                    : row.figure(row.tolerance().measured(), "crashes", row.tolerance().trials()))
        .means(
            "Machines that can fail while writes continue, with ZooKeeper on the replicas' machines.");
    c.show("trials", row -> row.crashes().size()).number();
    records(c, "lost", "lost.measured", AckAudit::lost).outOf("at-risk.measured");
    records(c, "at risk", "at-risk.measured", AckAudit::atRisk);
    return c;
  }

  private static Column<Row> records(
      Columns<Row> c, String title, String metric, ToLongFunction<AckAudit> count) {
    return c.show(title, row -> row.total(count))
        .citeAs(metric, row -> row.figure(row.total(count), "records", row.crashes().size()))
        .means("Acknowledged records " + title + " in machine failures.");
  }

  /** Returns the report section with the table, or an empty list if no trial was run. */
  static List<Section> sections(RunData run) {
    List<Colocation.Finding> trials = Colocation.findings(run);
    List<String> notes = new ArrayList<>();
    trials.forEach(
        one -> notes.addAll(Figures.note(one.cell(), one.fork(), "FAILED", one.failure())));
    notes.add(
        "Each machine runs a replica. A failure kills it together with a ZooKeeper server, the"
            + " ensemble's leader first. at risk: records"
            + " acknowledged before the last failure.");
    String caption = "Crashes survived with ZooKeeper on the replicas' machines";
    return trials.isEmpty()
        ? List.of()
        : List.of(columns().section("Machine failures", caption, rows(run), notes));
  }
}
