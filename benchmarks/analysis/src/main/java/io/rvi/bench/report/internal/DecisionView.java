package io.rvi.bench.report.internal;

import io.rvi.bench.analysis.internal.DecisionTables;
import io.rvi.bench.analysis.internal.RunData;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.report.internal.document.Block;
import io.rvi.bench.report.internal.document.Block.Items;
import io.rvi.bench.report.internal.document.Block.Paragraph;
import io.rvi.bench.result.internal.meaning.Qualifiers;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The forms of the table of all configurations: a row per cell, with the columns that experiments
 * contribute.
 */
public enum DecisionView {
  /** In the reference part of the report. */
  REPORT,
  /** As {@code show --all} prints it. */
  SHOW,
  /** At the end of a run, where it has only the figures of the load. */
  SUMMARY;

  Columns<Row> columns(
      List<ExperimentReport> reports,
      List<Row> rows,
      FigureIndex book,
      Function<Row, List<Mark>> marks,
      Predicate<String> usesInSyncSet,
      Predicate<String> hasControllers) {
    Columns<Row> columns = new Columns<>();
    columns.showsIntervals = true;
    columns.show("n", Row::replicas).number().legend("replicas");
    columns
        .show("backend", row -> CellName.of(row).variant(usesInSyncSet.test(row.backend())))
        .legend("m is min.insync.replicas");
    if (this != SUMMARY || varies(rows, Row::flush)) {
      columns.show("flush", Row::flush);
    }
    if (varies(rows, Row::recordBytes)) {
      columns.show("bytes", Row::recordBytes);
    }
    reports.forEach(
        report ->
            report.decisionColumns(
                this,
                columns,
                book,
                rows.stream().map(Row::backend).filter(hasControllers).toList()));
    if (this == REPORT) {
      columns.removeUnmeasured(1, rows);
    }
    if (this == SHOW || (this == REPORT && rows.stream().anyMatch(row -> !row.marks().isEmpty()))) {
      columns.show("marks", row -> Figures.markNames(marks.apply(row)));
    }
    return columns;
  }

  /** Whether rows differ in a setting. */
  public static boolean varies(List<Row> rows, Function<Row, Object> setting) {
    return rows.stream().map(setting).distinct().count() > 1;
  }

  /** The table with its stamp, marks and notes; nothing if no row was measured. */
  public static List<Block> show(
      List<ExperimentReport> reports, DecisionTable table, Qualifiers qualifiers) {
    List<Row> rows = table.rows().stream().filter(Row::tried).toList();
    if (rows.isEmpty()) {
      return List.of();
    }
    List<Block> blocks = new ArrayList<>();
    if (!table.stamp().isEmpty()) {
      blocks.addAll(List.of(new Paragraph(table.stamp()), new Paragraph("")));
    }
    // A stored table does not hold the declared protocols.
    addTable(
        SHOW.columns(
            reports,
            rows,
            new FigureIndex(List.of()),
            row -> qualifiers.marksOf(row.cell()),
            "isr"::equals,
            backend -> false),
        rows,
        blocks);
    for (Row row : rows) {
      row.marks().forEach(mark -> blocks.add(new Paragraph("! " + row.cell() + ": " + mark)));
    }
    blocks.add(Items.of(table.notes()));
    return blocks;
  }

  /** What a run prints before its decision: each cell's load, and the experiments' own tables. */
  public static List<Block> summary(List<ExperimentReport> reports, RunData run) {
    List<Block> blocks = new ArrayList<>();
    if (!run.plan().differences().isEmpty()) {
      blocks.add(new Paragraph(run.table().stamp()));
    }
    List<String> inSync =
        DecisionTables.tabled(run.plan()).stream()
            .filter(cell -> Replication.of(cell) == Replication.IN_SYNC_SET)
            .map(Cell::backend)
            .toList();
    List<Row> rows = run.table().rows().stream().filter(Row::tried).toList();
    if (!rows.isEmpty() && run.findings().cells().stream().anyMatch(cell -> cell.load() != null)) {
      List<DescribedFigure> headline =
          reports.stream().flatMap(one -> one.headlineFigures(run).stream()).toList();
      FigureIndex book =
          new FigureIndex(DescribedFigure.figures(headline), DescribedFigure.pooled(headline));
      addTable(
          SUMMARY.columns(
              reports, rows, book, row -> List.of(), inSync::contains, backend -> false),
          rows,
          blocks);
      reports.forEach(
          one -> one.summaryNotes(run).forEach(note -> blocks.add(new Paragraph(note))));
    }
    if (blocks.addAll(reports.stream().flatMap(report -> report.tables(run).stream()).toList())
        && !inSync.isEmpty()) {
      blocks.add(
          new Paragraph("min.insync.replicas is 1 unless the cell's name has it, as in -m2."));
    }
    return blocks;
  }

  private static void addTable(Columns<Row> columns, List<Row> rows, List<Block> blocks) {
    blocks.addAll(List.of(columns.table("", rows), new Paragraph("")));
    columns.markLegend(rows).ifPresent(legend -> blocks.add(new Paragraph(legend)));
  }
}
