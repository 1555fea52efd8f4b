package io.rvi.bench.internal.experiments.latency.analysis;

import io.rvi.bench.analysis.internal.LoadLevel;
import io.rvi.bench.analysis.internal.PairedRatio;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.EndToEnd;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.Chart;
import io.rvi.bench.report.internal.document.LinePlot;
import io.rvi.bench.report.internal.document.Plot;
import io.rvi.bench.report.internal.document.Plot.Point;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.stats.Mark;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Describes latency by replica count and by percentile, its baseline, and throughput. */
record LatencyAnswers(ReportData data, Outline outline) {
  private static final LinePlot.Axis REPLICAS = new LinePlot.Axis("Replicas", false, "n = %s");
  private static final LinePlot.Axis TIME = new LinePlot.Axis("ms", true);
  private static final List<Double> QUANTILES =
      List.of(0.5, 0.75, 0.9, 0.95, 0.98, 0.99, 0.999, 0.9999);
  private static final String RUN = "-P experiment=latency";
  private static final String CLUSTER = "cluster";
  private static final String SATURATION = "append.saturation";

  void add() {
    MetricByBackend medians =
        MetricByBackend.of(data, "latency", LatencyReporter.P50).where(one -> one.value() > 0);
    List<Row> saturated =
        data.table().rows().stream()
            .filter(row -> data.marks(row).contains(Mark.SATURATED))
            .toList();
    if (!saturated.isEmpty()) {
      String names = Sentence.names(saturated.stream().map(Row::backend));
      String count = Figures.count(saturated.size(), "configuration", "configurations");
      outline.warn(
          Sentence.of(
              "Latency is missing for "
                  + count
                  + " of "
                  + names
                  + " that could not sustain the offered rate"));
    }
    if (medians.isEmpty()) {
      outline.unmeasured("Append latency by replica count", RUN);
    } else {
      overview(medians);
      new LatencyConclusion(data, outline).add(medians);
      endToEnd();
      percentiles(medians);
      highRate(medians);
    }
    throughput();
  }

  private Chart chart(String id, Sentence finding, String title, Plot plot) {
    ConditionsText setup = new ConditionsText(data);
    return setup.chart(
        id,
        finding,
        title,
        plot,
        CLUSTER,
        ConditionsText.join(setup.latencyLoad(), setup.oneJvm()));
  }

  private static String under(MetricByBackend readings) {
    return " with " + readings.replicas() + " and " + ConditionsText.flush(readings.rows().get(0));
  }

  private void overview(MetricByBackend medians) {
    LinePlot plot = new LinePlot(data.backends(), REPLICAS, TIME);
    for (List<Row> rows : byConditions("latency", LatencyReporter.P50)) {
      curves(plot, "Backends", rows, "latency", LatencyReporter.P50);
      baselines(plot, rows);
    }
    if (plot.hasOnePosition()) {
      outline.unmeasured("Latency at other replica counts", RUN + " -P replicas=1,2,3,4,5");
    }
    if (plot.figures().stream().noneMatch(Figures::hasInterval)) {
      outline.unmeasured(
          "Confidence intervals for latency",
          RUN + " -P repetitions=" + PairedRatio.REPETITIONS_MIN);
    }
    if (data.rows(plot.figures()).stream().allMatch(row -> row.flush().equals("none"))) {
      outline.unmeasured("Latency with fsync", RUN + " -P flush=group");
    }
    String links = new ConditionsText(data).linkDelay().isEmpty() ? "" : " over delayed links";
    Sentence finding =
        medians.statement("Median append latency" + links + under(medians) + " was", CLUSTER);
    Optional<MetricByBackend> other = otherFlush(medians);
    if (other.isPresent()) {
      String flush = ConditionsText.withFlush(other.get().rows().get(0));
      finding = finding.append(other.get().statement("; " + flush + " it was", CLUSTER));
    }
    String title =
        "Median append latency "
            + (plot.hasOnePosition() ? "with " + medians.replicas() : "by replica count");
    outline.answer(
        Topic.LATENCY,
        "What does an append cost?",
        chart("latency-by-replicas", finding, title, plot));
  }

  /** Adds a curve for each acknowledgement rule, in the colour of the first backend that has it. */
  private void baselines(LinePlot plot, List<Row> rows) {
    // The ratio exists only where the baseline ran under the cell's conditions.
    List<Row> matched = having(rows, "floor", LatencyReporter.P50 + ".ratio");
    Set<ReplicationProtocol> drawn = EnumSet.of(ReplicationProtocol.UNDECLARED);
    for (String backend : matched.stream().map(Row::backend).distinct().sorted().toList()) {
      if (drawn.add(data.protocol(backend))) {
        plot.curve(
            panel("Baseline", matched.get(0)),
            backend,
            data.usesInSyncSet(backend) ? "waits for all" : "waits for a majority",
            points(matched, backend, "floor", "floor.response.p50"));
      }
    }
  }

  /** The medians of the same replica count and record size in the next flush class. */
  private Optional<MetricByBackend> otherFlush(MetricByBackend medians) {
    Row shown = medians.rows().get(0);
    Predicate<Row> isSibling =
        row ->
            row.replicas() == shown.replicas()
                && row.recordBytes() == shown.recordBytes()
                && !row.flush().equals(shown.flush());
    return Optional.of(MetricByBackend.of(data, "latency", LatencyReporter.P50, isSibling))
        .map(other -> other.where(one -> one.value() > 0))
        .filter(other -> !other.isEmpty());
  }

  private void endToEnd() {
    MetricByBackend medians =
        MetricByBackend.of(data, "latency", EndToEnd.P50).where(one -> one.value() > 0);
    if (medians.isEmpty()) {
      return;
    }
    LinePlot plot = new LinePlot(data.backends(), REPLICAS, TIME);
    byReplicas(plot, "Median", "latency", EndToEnd.P50);
    byReplicas(plot, "p99", "latency", EndToEnd.P99);
    Sentence finding =
        medians.statement("Median end-to-end latency" + under(medians) + " was", CLUSTER);
    outline.answer(
        Topic.LATENCY,
        "How soon does a consumer have a record?",
        chart("end-to-end", finding, "End-to-end latency", plot));
  }

  /** Adds a panel for each flush class and record size. */
  private void byReplicas(LinePlot plot, String title, String experiment, String metric) {
    byConditions(experiment, metric).forEach(rows -> curves(plot, title, rows, experiment, metric));
  }

  private Collection<List<Row>> byConditions(String experiment, String metric) {
    return having(data.table().rows(), experiment, metric).stream()
        .collect(
            Collectors.groupingBy(row -> panel("", row), LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  private List<Row> having(List<Row> rows, String experiment, String metric) {
    return rows.stream()
        .filter(row -> data.book().positive(experiment, row.cell(), metric).isPresent())
        .toList();
  }

  private String panel(String title, Row row) {
    return ConditionsText.join(title, ReportData.differences(row, data.table().rows()));
  }

  private void curves(
      LinePlot plot, String title, List<Row> rows, String experiment, String metric) {
    for (String backend : data.backends()) {
      plot.curve(
          panel(title, rows.get(0)), backend, backend, points(rows, backend, experiment, metric));
    }
  }

  private List<Point> points(List<Row> rows, String backend, String experiment, String metric) {
    Map<Integer, Point> points = new TreeMap<>();
    for (Row row : rows.stream().filter(one -> one.backend().equals(backend)).toList()) {
      // Min ISR has no effect while all replicas are in sync, so the first cell stands for all.
      data.book()
          .positive(experiment, row.cell(), metric)
          .ifPresent(
              one ->
                  points.putIfAbsent(
                      row.replicas(),
                      new Point(row.replicas(), Integer.toString(row.replicas()), one)));
    }
    return List.copyOf(points.values());
  }

  private void percentiles(MetricByBackend medians) {
    tail(medians, LoadLevel.BASE, 0.99)
        .ifPresent(
            finding ->
                outline.answer(
                    Topic.LATENCY,
                    "How slow are the slowest appends?",
                    chart(
                        "percentiles",
                        finding,
                        "Append latency by percentile",
                        percentiles(medians, LoadLevel.BASE))));
  }

  private void highRate(MetricByBackend base) {
    MetricByBackend medians = base.with("latency", new LatencyIds(LoadLevel.HIGH).metric(0.5));
    if (medians.isEmpty()) {
      return;
    }
    ConditionsText setup = new ConditionsText(data);
    String rate = rate(data, LoadLevel.HIGH);
    Sentence finding =
        medians.statement(
            "At " + rate + ", median append latency" + under(medians) + " was", CLUSTER);
    tail(medians, LoadLevel.HIGH, 0.999).ifPresent(tail -> finding.say(". ").append(tail));
    outline.answer(
        Topic.LATENCY,
        "What does an append cost under load?",
        setup.chart(
            "percentiles-high-rate",
            finding,
            "Append latency by percentile at " + rate,
            percentiles(base, LoadLevel.HIGH),
            CLUSTER,
            ConditionsText.join(rate, setup.workload(), setup.linkDelay(), setup.oneJvm())));
  }

  /** Such as {@code 2000 appends/s}. */
  static String rate(ReportData data, LoadLevel level) {
    return new ConditionsText(data)
        .rate(level == LoadLevel.BASE ? "ratePerSecond" : "highRatePerSecond");
  }

  private LinePlot percentiles(MetricByBackend medians, LoadLevel level) {
    LinePlot plot = new LinePlot(data.backends(), new LinePlot.Axis("Percentile", true), TIME);
    List<Row> rows = new ArrayList<>(medians.rows());
    otherFlush(medians).ifPresent(other -> rows.addAll(other.rows()));
    for (Row row : rows) {
      List<Point> points = new ArrayList<>();
      for (double quantile : QUANTILES) {
        data.book()
            .positive("latency", row.cell(), new LatencyIds(level).metric(quantile))
            .ifPresent(
                one ->
                    points.add(
                        new Point(1 / (1 - quantile), "p" + Figures.percent(quantile), one)));
      }
      String panel = ConditionsText.join("Latency", ReportData.differences(row, rows));
      plot.curve(panel, row.backend(), row.backend(), points);
    }
    return plot;
  }

  /** States the highest percentile, up to a limit, that all of these cells have. */
  private Optional<Sentence> tail(MetricByBackend medians, LoadLevel level, double limit) {
    DoubleFunction<MetricByBackend> at =
        quantile -> medians.with("latency", new LatencyIds(level).metric(quantile));
    return QUANTILES.stream()
        .filter(one -> one > 0.5 && one <= limit && at.apply(one).rows().equals(medians.rows()))
        .max(Double::compare)
        .map(
            highest ->
                at.apply(highest)
                    .statement(
                        "The p" + Figures.percent(highest) + " latency" + under(medians) + " was",
                        CLUSTER));
  }

  private void throughput() {
    MetricByBackend rates =
        MetricByBackend.of(data, "throughput", SATURATION).where(one -> one.value() > 0);
    if (rates.isEmpty()) {
      outline.unmeasured("Burst throughput", RUN + " -P saturation=4s");
      return;
    }
    LinePlot plot = new LinePlot(data.backends(), REPLICAS, new LinePlot.Axis("records/s", true));
    byReplicas(plot, "Bursts", "throughput", SATURATION);
    Sentence finding = rates.statement("Burst throughput" + under(rates) + " was", CLUSTER);
    String length =
        data.conditions()
            .value("saturation")
            .map(time -> " in bursts that total " + time + " with their lead-ins")
            .orElse("");
    ConditionsText setup = new ConditionsText(data);
    boolean isSingle = setup.workload().isEmpty();
    Chart chart =
        setup.chart(
            "throughput-by-replicas",
            finding,
            isSingle ? "Burst throughput of one producer" : "Burst throughput",
            plot,
            CLUSTER,
            ConditionsText.join(
                "full speed" + length + " (not a capacity)",
                setup.workload(),
                setup.linkDelay(),
                setup.oneJvm()));
    String question = "How fast can " + (isSingle ? "one producer" : "this workload") + " write?";
    outline.answer(Topic.OTHER, question, chart);
  }
}
