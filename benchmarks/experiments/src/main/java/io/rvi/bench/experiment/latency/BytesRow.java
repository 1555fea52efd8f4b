package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadBytes;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.report.Columns;
import java.util.List;
import java.util.Objects;

/**
 * The bytes that one cell stored and sent per byte of payload.
 *
 * @param replicas the number of copies kept, which is one more than the leader sends
 * @param stored bytes on all disks per byte of payload
 * @param sent bytes sent between nodes per byte of payload
 */
record BytesRow(String cell, int replicas, Figure stored, Figure sent) {
  private static final String UNIT = "bytes/byte";

  /** Returns one row for each cell that was counted. */
  static List<BytesRow> of(Plan plan, Findings findings) {
    LoadFigures figures = new LoadFigures(plan);
    return plan.cells().stream()
        .filter(cell -> !counts(findings, cell).isEmpty())
        .map(cell -> row(cell, counts(findings, cell), figures))
        .toList();
  }

  private static List<LoadBytes> counts(Findings findings, Cell cell) {
    return CellFilter.found(findings, cell, CellFinding::load).stream()
        .map(LoadFinding::bytes)
        .filter(Objects::nonNull)
        .toList();
  }

  private static BytesRow row(Cell cell, List<LoadBytes> counts, LoadFigures figures) {
    List<Double> sent = counts.stream().map(LoadBytes::sent).filter(Objects::nonNull).toList();
    return new BytesRow(
        cell.name(),
        cell.replicas(),
        figures.median(counts, LoadBytes::stored, UNIT),
        sent.isEmpty()
            ? Figure.missing(UNIT, "links that are not delayed do not count")
            : figures.median(sent, Double::doubleValue, UNIT));
  }

  static Columns<BytesRow> columns() {
    Columns<BytesRow> c = new Columns<>(row -> "cost/" + row.cell() + "/");
    c.show("cell", BytesRow::cell);
    c.show("copies", BytesRow::replicas);
    c.show("stored", BytesRow::stored)
        .cite("stored.measured")
        .means("Growth of all replicas' files per byte of payload.");
    c.show("sent", BytesRow::sent)
        .cite("sent.measured")
        .means("Traffic between nodes per byte of payload.");
    return c;
  }
}
