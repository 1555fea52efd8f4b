package io.rvi.bench.internal.experiments.latency.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.document.Block;
import io.rvi.bench.internal.document.LinePlot;
import io.rvi.bench.internal.document.Panel;
import io.rvi.bench.internal.document.Plot;
import io.rvi.bench.internal.document.Scale;
import io.rvi.bench.internal.document.Shapes;
import io.rvi.bench.internal.report.CellName;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/** Metrics against the replica count, with a panel per flush class. The first metric is filled. */
record ReplicasChart(ReportData data, String experiment, List<String> metrics) {
  static Block latency(ReportData data) {
    return new ReplicasChart(data, "latency", List.of(LatencyReporter.P50, LatencyReporter.P99))
        .chart(
            "Median append latency",
            "response time (ms)",
            "Filled: median. Hollow: 99th percentile; left out where too few operations carry it."
                + " Open loop, from the intended start, logarithmic.");
  }

  static Block throughput(ReportData data) {
    return new ReplicasChart(data, "throughput", List.of("append.saturation"))
        .chart(
            "Saturation throughput",
            "committed records/s",
            "Pipelined appends at full speed, logarithmic. Higher is better; not to be ranked"
                + " together with latencies, which are of another load.");
  }

  private Block chart(String what, String axis, String caption) {
    List<Integer> counts =
        data.table().rows().stream().map(Row::replicas).distinct().sorted().toList();
    Map<String, List<Row>> curves = new LinkedHashMap<>();
    for (Row row : data.plainRows()) {
      String rest = CellName.of(row).variant() + " " + row.flush() + " " + row.recordBytes();
      curves.computeIfAbsent(rest, key -> new ArrayList<>()).add(row);
    }
    LinePlot lines = new LinePlot(data.backends());
    for (String metric : metrics) {
      for (List<Row> rows : curves.values()) {
        List<Panel.Point> points =
            rows.stream().flatMap(row -> point(row, metric, counts).stream()).toList();
        Row first = rows.get(0);
        lines.curve("flush " + first.flush(), first.backend(), metrics.indexOf(metric) > 0, points);
      }
    }
    String id = experiment + "-by-replicas";
    if (lines.isEmpty()) {
      return ReportData.leftOut(id, what + " by replicas", "No repetition has these figures.");
    }
    Scale across = Scale.names(counts.stream().map(String::valueOf).toList());
    Plot plot = lines.draw(across, "replicas (n)", axis);
    return data.loadChart(id, what + growth(), caption, "ratePerSecond", plot);
  }

  /** Backends stand side by side, close enough to read as one replica count. */
  private Optional<Panel.Point> point(Row row, String metric, List<Integer> counts) {
    List<String> backends = data.backends();
    double fromMiddle = backends.indexOf(row.backend()) - (backends.size() - 1) / 2.0;
    double x = counts.indexOf(row.replicas()) + fromMiddle * Math.min(0.16, 0.6 / backends.size());
    String label = CellName.of(row).option() + ", " + metric.replaceAll(".*\\.", "");
    return find(row, metric).map(figure -> new Panel.Point(x, figure, label));
  }

  private Optional<CitedFigure> find(Row row, String metric) {
    return data.book().positive(experiment, row.cell(), metric);
  }

  /**
   * How the first metric changes from the fewest replicas to the most, if a title may state both
   * ends for every backend. The interval pairs the far ends, so it is wider than the ratio's own.
   */
  private String growth() {
    StringJoiner words = new StringJoiner(", ", " with more replicas: ", "");
    for (String backend : data.backends()) {
      List<Row> rows =
          data.plainRows().stream()
              .filter(data.mainRows()::contains)
              .filter(row -> row.backend().equals(backend) && find(row, metrics.get(0)).isPresent())
              .toList();
      if (rows.size() > 1) {
        Row first = rows.get(0);
        Row last = rows.get(rows.size() - 1);
        CitedFigure from = find(first, metrics.get(0)).orElseThrow();
        CitedFigure to = find(last, metrics.get(0)).orElseThrow();
        if (!data.fitsTitle(from, first) || !data.fitsTitle(to, last)) {
          return " by replicas";
        }
        words.add(
            (backend + " x" + factor(Figures.value(to) / Figures.value(from)))
                + (" (" + factor(Figures.low(to) / Figures.high(from)))
                + (" to " + factor(Figures.high(to) / Figures.low(from)))
                + (") from n = " + first.replicas() + " to " + last.replicas()));
      }
    }
    return words.setEmptyValue(" by replicas").toString();
  }

  private static String factor(double ratio) {
    return Shapes.number(ratio >= 10 ? Math.rint(ratio) : ratio);
  }
}
