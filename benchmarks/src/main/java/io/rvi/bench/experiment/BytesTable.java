package io.rvi.bench.experiment;

import io.rvi.bench.internal.analysis.LoadFigures;
import java.util.List;
import java.util.Objects;

/**
 * What each cell stored and sent for a byte of payload, beside the copies that it keeps.
 *
 * @param rows one for each cell that was counted
 */
public record BytesTable(List<Row> rows) {
  private static final String UNIT = "bytes/byte";

  /** Copies the list. */
  public BytesTable {
    rows = List.copyOf(rows);
  }

  /**
   * One cell.
   *
   * @param cell its name
   * @param replicas copies that it keeps, and one more than its leader sends
   * @param stored bytes on all disks for a byte of payload
   * @param sent bytes between nodes for a byte of payload
   */
  public record Row(String cell, int replicas, Figure stored, Figure sent) {}

  /** The table. */
  public static BytesTable of(Plan plan, Findings findings) {
    LoadFigures figures = new LoadFigures(plan);
    return new BytesTable(
        plan.cells().stream()
            .filter(cell -> !counts(findings, cell).isEmpty())
            .map(cell -> row(cell, counts(findings, cell), figures))
            .toList());
  }

  private static List<LoadBytes> counts(Findings findings, Cell cell) {
    return findings.of(cell, CellFinding::load).stream()
        .map(LoadFinding::bytes)
        .filter(Objects::nonNull)
        .toList();
  }

  private static Row row(Cell cell, List<LoadBytes> counts, LoadFigures figures) {
    List<Double> sent = counts.stream().map(LoadBytes::sent).filter(Objects::nonNull).toList();
    return new Row(
        cell.name(),
        cell.replicas(),
        figures.median(counts, LoadBytes::stored, UNIT),
        sent.isEmpty()
            ? Figure.missing(UNIT, "links that are not delayed do not count")
            : figures.median(sent, Double::doubleValue, UNIT));
  }
}
