package io.rvi.bench.internal.experiments.latency.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.analysis.LoadFigures;
import io.rvi.bench.internal.document.BarPlot;
import io.rvi.bench.internal.document.Chart;
import io.rvi.bench.internal.document.LinePlot;
import io.rvi.bench.internal.document.Plot;
import io.rvi.bench.internal.document.Plot.Point;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.report.EndToEnd;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.Outline;
import io.rvi.bench.internal.report.Outline.Rank;
import io.rvi.bench.internal.report.Readings;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.internal.report.Setup;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Describes latency by replica count and by percentile, its baseline, and throughput. */
record LatencyAnswers(ReportData data, Outline outline) {
  private static final LinePlot.Axis REPLICAS = new LinePlot.Axis("Replicas", false);
  private static final LinePlot.Axis TIME = new LinePlot.Axis("ms", true);
  private static final List<Double> QUANTILES =
      List.of(0.5, 0.75, 0.9, 0.95, 0.98, 0.99, 0.999, 0.9999);
  private static final String RUN = "-P experiment=latency";
  private static final String CLUSTER = "cluster";
  private static final String SATURATION = "append.saturation";

  void add() {
    Readings medians =
        Readings.of(data, "latency", LatencyReporter.P50).where(one -> one.value() > 0);
    List<Row> saturated =
        data.table().rows().stream()
            .filter(row -> data.marks(row).contains(Mark.SATURATED))
            .toList();
    if (!saturated.isEmpty()) {
      String names = Sentence.names(saturated.stream().map(Row::backend));
      String count = Figures.count(saturated.size(), "configuration", "configurations");
      outline.finding(
          Rank.HEADLINE,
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
      new RatioAnswers(data, outline).add(medians);
      endToEnd();
      percentiles(medians);
      baseline(medians);
    }
    throughput();
  }

  private Chart chart(String id, Sentence finding, String title, Plot plot) {
    Setup setup = new Setup(data);
    return setup.chart(
        id, finding, title, plot, CLUSTER, Setup.join(setup.latencyLoad(), setup.oneJvm()));
  }

  private static String under(Readings readings) {
    return " with " + readings.replicas() + " and " + Setup.flush(readings.rows().get(0));
  }

  private void overview(Readings medians) {
    LinePlot plot = new LinePlot(data.backends(), REPLICAS, TIME);
    byReplicas(plot, "Median", "latency", LatencyReporter.P50);
    byReplicas(plot, "p99", "latency", LatencyReporter.P99);
    if (plot.hasOnePosition()) {
      outline.unmeasured("Latency at other replica counts", RUN + " -P replicas=1,2,3,4,5");
    }
    if (plot.figures().stream().noneMatch(Figures::hasInterval)) {
      outline.unmeasured(
          "Confidence intervals for latency",
          RUN + " -P repetitions=" + LoadFigures.FORKS_FOR_RANKS);
    }
    if (data.rows(plot.figures()).stream().allMatch(row -> row.flush().equals("none"))) {
      outline.unmeasured("Latency with fsync", RUN + " -P flush=group");
    }
    String links = new Setup(data).linkDelay().isEmpty() ? "" : " over delayed links";
    Sentence finding =
        medians.statement("Median append latency" + links + under(medians) + " was", CLUSTER);
    Optional<Readings> other = otherFlush(medians);
    if (other.isPresent()) {
      String flush = Setup.flush(other.get().rows().get(0));
      finding = finding.append(other.get().statement("; with " + flush + " it was", CLUSTER));
    }
    String title =
        "Append latency "
            + (plot.hasOnePosition() ? "with " + medians.replicas() : "by replica count");
    outline.overview(chart("latency-by-replicas", finding, title, plot));
  }

  /** The medians of the same replica count and record size in the next flush class. */
  private Optional<Readings> otherFlush(Readings medians) {
    Row shown = medians.rows().get(0);
    Predicate<Row> isSibling =
        row ->
            row.replicas() == shown.replicas()
                && row.recordBytes() == shown.recordBytes()
                && !row.flush().equals(shown.flush());
    return Optional.of(Readings.of(data, "latency", LatencyReporter.P50, isSibling))
        .map(other -> other.where(one -> one.value() > 0))
        .filter(other -> !other.isEmpty());
  }

  private void endToEnd() {
    Readings medians = Readings.of(data, "latency", EndToEnd.P50).where(one -> one.value() > 0);
    if (medians.isEmpty()) {
      return;
    }
    LinePlot plot = new LinePlot(data.backends(), REPLICAS, TIME);
    byReplicas(plot, "Median", "latency", EndToEnd.P50);
    byReplicas(plot, "p99", "latency", EndToEnd.P99);
    Sentence finding =
        medians.statement("Median end-to-end latency" + under(medians) + " was", CLUSTER);
    String text =
        "Each record is timed from when its append was due until a consumer with its own client"
            + " had read it. Consumers poll, with a pause of 1 ms after an empty read. A record that"
            + " no consumer received counts as infinitely slow.";
    outline.answer(
        Rank.MAJOR,
        "How soon does a consumer have a record?",
        chart("end-to-end", finding, "End-to-end latency", plot),
        Sentence.of(text));
  }

  /** Adds a curve for each backend, flush class and record size. */
  private void byReplicas(LinePlot plot, String panel, String experiment, String metric) {
    List<Row> rows =
        data.table().rows().stream()
            .filter(row -> data.book().positive(experiment, row.cell(), metric).isPresent())
            .toList();
    Map<List<String>, Map<Integer, Point>> curves = new LinkedHashMap<>();
    for (Row row : rows) {
      String name = Setup.join(row.backend(), ReportData.differences(row, rows));
      CitedFigure figure = data.book().positive(experiment, row.cell(), metric).orElseThrow();
      // Min ISR has no effect while all replicas are in sync, so the first cell stands for all.
      curves
          .computeIfAbsent(List.of(row.backend(), name), key -> new TreeMap<>())
          .putIfAbsent(
              row.replicas(), new Point(row.replicas(), Integer.toString(row.replicas()), figure));
    }
    curves.forEach(
        (key, points) -> plot.curve(panel, key.get(0), key.get(1), List.copyOf(points.values())));
  }

  private void percentiles(Readings medians) {
    LinePlot plot = new LinePlot(data.backends(), new LinePlot.Axis("Percentile", true), TIME);
    List<Row> rows = new ArrayList<>(medians.rows());
    otherFlush(medians).ifPresent(other -> rows.addAll(other.rows()));
    for (Row row : rows) {
      List<Point> points = new ArrayList<>();
      for (double quantile : QUANTILES) {
        data.book()
            .positive("latency", row.cell(), PercentileFigures.metric(quantile))
            .ifPresent(
                one ->
                    points.add(
                        new Point(1 / (1 - quantile), "p" + Figures.percent(quantile), one)));
      }
      String panel = Setup.join("Latency", ReportData.differences(row, rows));
      plot.curve(panel, row.backend(), row.backend(), points);
    }
    double highest =
        QUANTILES.stream()
            .filter(
                one ->
                    one <= 0.99
                        && medians
                            .with("latency", PercentileFigures.metric(one))
                            .rows()
                            .equals(medians.rows()))
            .reduce(0.5, Math::max);
    if (highest > 0.5) {
      Readings tail = medians.with("latency", PercentileFigures.metric(highest));
      Sentence finding =
          tail.statement(
              "The p" + Figures.percent(highest) + " latency" + under(tail) + " was", CLUSTER);
      String text =
          "Appends are sent on a schedule and timed from when they were due, so a stall"
              + " counts for every append that was due in its slice. Each curve ends at the highest percentile that its sample"
              + " supports."
              + (data.conditions().value("placement").isPresent()
                  ? ""
                  : " All nodes share one host, so the tail includes contention for its CPUs and disk.");
      outline.answer(
          Rank.MINOR,
          "How slow are the slowest appends?",
          chart("percentiles", finding, "Append latency by percentile", plot),
          Sentence.of(text));
    }
  }

  private void baseline(Readings medians) {
    // The ratio exists only where the baseline ran under the cell's conditions.
    Readings baselines =
        medians.with("floor", LatencyReporter.P50 + ".ratio").with("floor", "floor.response.p50");
    if (baselines.isEmpty()) {
      return;
    }
    Readings measured = baselines.with("latency", LatencyReporter.P50);
    BarPlot plot = new BarPlot(data.backends(), "Median latency (ms)");
    baselines
        .all()
        .forEach(
            one ->
                plot.add(
                    "Baseline (bare sockets and files)",
                    one.row().backend(),
                    one.row().backend(),
                    one.figure()));
    measured
        .all()
        .forEach(
            one ->
                plot.add("Full backend", one.row().backend(), one.row().backend(), one.figure()));
    Sentence finding =
        baselines
            .statement(
                "A minimal baseline with the same acknowledgement rule had a median latency of",
                "run")
            .say("; anything above that is overhead");
    Sentence text =
        measured
            .values()
            .between(
                "The baseline replicates the same bytes over bare sockets and files, and"
                    + " waits for as many replicas as the backend does. The full backend took ",
                ". The difference is everything else that this implementation does; another"
                    + " implementation of the same protocol could differ.");
    Setup setup = new Setup(data);
    Chart chart =
        setup.chart(
            "baseline",
            finding,
            "Append latency and its baseline",
            plot,
            "run",
            setup.latencyLoad());
    outline.answer(Rank.SUPPORTING, "Is it the protocol or the implementation?", chart, text);
  }

  private void throughput() {
    Readings rates = Readings.of(data, "throughput", SATURATION).where(one -> one.value() > 0);
    if (rates.isEmpty()) {
      outline.unmeasured("Burst throughput", RUN + " -P saturation=4s");
      return;
    }
    LinePlot plot = new LinePlot(data.backends(), REPLICAS, new LinePlot.Axis("records/s", true));
    byReplicas(plot, "Burst throughput", "throughput", SATURATION);
    Sentence finding = rates.statement("Burst throughput" + under(rates) + " was", CLUSTER);
    String length =
        data.conditions()
            .value("saturation")
            .map(time -> " in bursts that total " + time + " with their lead-ins")
            .orElse("");
    Setup setup = new Setup(data);
    boolean isSingle = setup.workload().isEmpty();
    Chart chart =
        setup.chart(
            "throughput-by-replicas",
            finding,
            isSingle ? "Burst throughput of one producer" : "Burst throughput",
            plot,
            CLUSTER,
            Setup.join("full speed" + length, setup.workload(), setup.linkDelay(), setup.oneJvm()));
    String text =
        (isSingle
                ? "One pipelined producer wrote to one partition at full speed"
                : "With " + setup.workload() + ", appends were pipelined at full speed")
            + length
            + ". This is not a capacity figure: the replicas and the clients compete for"
            + " the same CPUs and disk, and latency is not bounded.";
    String question = "How fast can " + (isSingle ? "one producer" : "this workload") + " write?";
    outline.answer(Rank.MINOR, question, chart, Sentence.of(text));
  }
}
