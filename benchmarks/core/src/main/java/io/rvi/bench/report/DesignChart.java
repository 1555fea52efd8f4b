package io.rvi.bench.report;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.render.BarPlot;
import io.rvi.bench.render.Plot;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws the main table as one plot: what each design survives, its median, and its p99. */
record DesignChart(Readings run, List<String> series) {
  Plot plot(List<Reading> latencies) {
    String unit = latencies.get(0).figure().unit();
    BarPlot plot = new BarPlot(series, "Latency of an append (" + unit + ")");
    Optional<P99Limit> limit = run.limit();
    // Beside medians alone, the line would suggest that the designs meet the limit.
    limit
        .filter(any -> latencies.stream().anyMatch(one -> one.metric().hasLimit()))
        .ifPresent(one -> plot.limit(one.in(unit), one.name()));
    boolean variesLoad =
        Groups.by(latencies, one -> List.of(one.metric(), one.design())).stream()
            .anyMatch(alike -> alike.size() > 1);
    List<Design> columns = Summary.withFsyncFirst(run.designs());
    List<Reading> bySize =
        latencies.stream()
            .sorted(
                Comparator.comparingInt((Reading one) -> one.design().replicas())
                    .thenComparingInt(one -> columns.indexOf(one.design())))
            .toList();
    for (Reading one : bySize) {
      String verdict =
          limit.filter(any -> one.metric().hasLimit()).map(set -> set.judge(one).words).orElse("");
      plot.add(
          new BarPlot.Bar(
              title(one.design()),
              one.design().backend(),
              (variesLoad ? one.name() : one.metric().name)
                  + (verdict.isEmpty() ? "" : ": " + verdict),
              one.value(),
              Plot.label(one.figure()),
              one.figures()));
    }
    return plot;
  }

  private String title(Design design) {
    String survived =
        Stream.concat(
                survived(design, Metric.Kind.CRASHES, "crash", "crashes"),
                survived(design, Metric.Kind.DISK_LOSSES, "disk loss", "disk losses"))
            .collect(Collectors.joining(" or "));
    return ConditionsText.join(design.size(), design.heading(run.designs()))
        + (survived.isEmpty() ? "" : " (survives " + survived + ")");
  }

  private Stream<String> survived(Design design, Metric.Kind kind, String one, String many) {
    return Metrics.ALL.stream()
        .filter(metric -> metric.kind == kind)
        .flatMap(metric -> run.shown(metric).stream())
        .filter(count -> count.design().equals(design) && count.isCitable())
        .map(count -> Figures.count((int) count.value(), one, many))
        .distinct();
  }
}
