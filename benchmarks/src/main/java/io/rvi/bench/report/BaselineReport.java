package io.rvi.bench.report;

import io.rvi.bench.internal.analysis.BaselineTable;
import io.rvi.bench.internal.analysis.BaselineTable.Row;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;

/** Shows each latency as baseline plus overhead, and gives both parts their ids. */
final class BaselineReport {
  private static final List<String> HEADER =
      List.of("cell", "condition", "statistic", "latency", "= baseline", "+ overhead");

  private static final List<String> LEGEND =
      List.of(
          "Baseline: bare sockets and files under the backend's acknowledgement rule (all replicas,"
              + " or a majority), with the same rate, arrivals, flush class, link delays and slow"
              + " followers. Both rules run the same code.",
          "Overhead: latency minus baseline. They are measured separately, so the overhead has the"
              + " noise of both and can be negative, above all at p99 and under random delays.");

  private BaselineReport() {}

  static List<SideTable> of(BaselineTable table) {
    if (table.rows().isEmpty()) {
      return List.of();
    }
    List<String> notes = new ArrayList<>(table.failures());
    table.rows().stream()
        .filter(row -> row.overhead().value() == null)
        .map(row -> row.cell() + ", " + row.condition() + ": " + row.overhead().remark())
        .distinct()
        .forEach(notes::add);
    Mark.legend(table.rows().stream().flatMap(row -> row.latency().marks().stream()))
        .ifPresent(notes::add);
    notes.addAll(LEGEND);
    return List.of(
        new SideTable(
            "Baseline and overhead",
            "The baseline is the cost of the acknowledgement rule; the implementation adds the rest",
            HEADER,
            table.rows().stream().map(BaselineReport::texts).toList(),
            List.of(0, 1, 2, 3, 4, 5),
            notes,
            table.rows().stream().map(BaselineReport::ids).toList()));
  }

  /** The latency experiment's baseline already has an id, from {@link DecisionFigures}. */
  static List<CitedFigure> figures(BaselineTable table) {
    List<CitedFigure> figures = new ArrayList<>();
    for (Row row : table.rows()) {
      if (row.level() != null) {
        figures.add(baseline(row));
      }
      figures.add(overhead(row));
    }
    return figures;
  }

  private static List<String> texts(Row row) {
    return List.of(
        row.cell(),
        row.condition(),
        row.statistic().replace('.', ' '),
        row.latency().briefText(),
        row.baseline().briefText(),
        row.overhead().briefText());
  }

  private static List<String> ids(Row row) {
    String experiment = row.level() == null ? "latency" : SlowReport.EXPERIMENT;
    String latency = experiment + "/" + row.cell() + "/" + metric(row);
    return List.of(
        "", "", "", latency, baseline(row).id().toString(), overhead(row).id().toString());
  }

  private static CitedFigure baseline(Row row) {
    String metric =
        row.level() == null ? "floor.response." + row.statistic() : metric(row) + ".baseline";
    return DecisionFigures.cite(experiment(row), row.cell(), metric, row.baseline());
  }

  private static CitedFigure overhead(Row row) {
    return DecisionFigures.cite(
        experiment(row), row.cell(), metric(row) + ".overhead", row.overhead());
  }

  private static String experiment(Row row) {
    return row.level() == null ? "floor" : SlowReport.EXPERIMENT;
  }

  private static String metric(Row row) {
    return (row.level() == null ? "append.response" : row.condition()) + "." + row.statistic();
  }
}
