package io.rvi.bench.jmh;

import io.rvi.bench.analysis.internal.CrashCounts;
import io.rvi.bench.config.internal.WorkloadKeys;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.report.TextTable;
import io.rvi.bench.report.internal.EndToEnd;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.util.Statistics;

/** The results of one benchmark, with a row for each combination of parameter values. */
final class SummaryTable {
  private static final String MISSING = "n/a";

  private final List<RunResult> runs;
  private final List<Column> columns = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  private record Column(String title, Function<RunResult, String> cell) {}

  private SummaryTable(List<RunResult> runs) {
    this.runs = runs;
    addParameters();
    int parameters = columns.size();
    addTrialFigures();
    // Show the primary score only if no secondary result added a column. For a single-shot trial,
    // the primary score is only the trial's duration.
    if (columns.size() == parameters) {
      addPrimary();
      addMean("records", "records");
    }
    if (has("warmup")) {
      columns.add(new Column("warm-up", run -> secondary(run, "warmup", SummaryTable::mean)));
    }
  }

  /** Renders one table per benchmark and mode. An empty line precedes each table. */
  static List<String> lines(Collection<RunResult> results) {
    Map<String, List<RunResult>> tables =
        results.stream()
            .sorted(
                // Shorter numbers first, so that 10 follows 9.
                Comparator.comparingInt((RunResult run) -> param(run, "replicas").length())
                    .thenComparing(run -> param(run, "replicas"))
                    .thenComparing(run -> param(run, "backend")))
            .collect(Collectors.groupingBy(SummaryTable::title, TreeMap::new, Collectors.toList()));
    List<String> lines = new ArrayList<>();
    tables.forEach(
        (title, runs) -> {
          lines.addAll(List.of("", title));
          lines.addAll(new SummaryTable(runs).render());
        });
    return lines;
  }

  private static String title(RunResult run) {
    String name = run.getParams().getBenchmark().replaceAll(".*\\.(\\w+\\.\\w+)$", "$1");
    return name + " (" + run.getParams().getMode().shortLabel() + ")";
  }

  private void addParameters() {
    columns.add(new Column("n", run -> param(run, "replicas")));
    columns.add(new Column("backend", run -> param(run, "backend")));
    for (String key : runs.get(0).getParams().getParamsKeys()) {
      List<String> values = runs.stream().map(run -> param(run, key)).distinct().toList();
      if ((values.size() > 1 || isSpread(key, values))
          && !key.equals("replicas")
          && !key.equals("backend")) {
        columns.add(new Column(key, run -> param(run, key)));
      } else if (key.equals("settings") && !values.get(0).isBlank()) {
        notes.add("Settings: " + values.get(0));
      }
    }
  }

  /**
   * Returns true if {@code key} names a layout parameter ({@code partitions}, {@code producers} or
   * {@code consumers}) and no run used that parameter's default value.
   */
  private static boolean isSpread(String key, List<String> values) {
    return WorkloadKeys.LAYOUT.stream()
        .anyMatch(one -> one.key().equals(key) && !values.contains(one.defaultText()));
  }

  private void addTrialFigures() {
    if (has("p50") || has("achieved")) {
      add("p50", "p50", SummaryTable::mean);
      add("p99", "p99", SummaryTable::mean);
      if (runs.stream().anyMatch(run -> !run.getSecondaryResults().containsKey("p99"))) {
        notes.add("n/a: too few operations for this percentile; raise -p seconds.");
      }
    }
    addMean("end-to-end p50", EndToEnd.P50);
    addMean("end-to-end p99", EndToEnd.P99);
    addCount("not received", EndToEnd.UNRECEIVED, Statistics::getSum);
    addMean("baseline p50", "floor.p50");
    addMean("achieved", "achieved");
    addCount("failed", "failed", Statistics::getSum);
    addMean("throughput", "rate");
    addMean("baseline", "floor.rate");
    // A number of failures counts as tolerated only if every trial tolerated it.
    if (has("writesResumeAfter") || has("undecided")) {
      columns.add(new Column("crashes tolerated", SummaryTable::crashes));
    }
    addCount("disk losses tolerated", "permanentLoss", Statistics::getMin);
    addCount("records lost", "lost", Statistics::getSum);
    addCount("duplicated", "duplicated", Statistics::getSum);
    addMean("outage", "outage");
    addMean("follower outage", "followerOutage");
    if (has("writesResumeAfter")) {
      notes.add("Tolerances are the minimum over all trials; record counts are totals.");
    }
  }

  /**
   * Returns the minimum number of crashes tolerated over all trials. Returns "undecided" if any
   * trial was inconclusive, because that trial might have tolerated fewer crashes than the others.
   */
  private static String crashes(RunResult run) {
    Result<?> undecided = run.getSecondaryResults().get("undecided");
    return undecided != null && undecided.getScore() > 0
        ? CrashCounts.UNDECIDED
        : secondary(
            run,
            "writesResumeAfter",
            result -> Long.toString(Math.round(result.getStatistics().getMin())));
  }

  private void addPrimary() {
    Mode mode = runs.get(0).getParams().getMode();
    if (mode == Mode.SampleTime) {
      addPrimary("p50", samples -> samples.getPercentile(50));
      addPrimary("p99", samples -> samples.getPercentile(99));
    } else {
      addPrimary(mode == Mode.Throughput ? "throughput" : "mean", Statistics::getMean);
    }
  }

  private void addPrimary(String figure, ToDoubleFunction<Statistics> value) {
    columns.add(
        new Column(figure, run -> text(run.getPrimaryResult(), value) + marks(run, figure)));
  }

  private void addMean(String title, String figure) {
    if (has(figure)) {
      add(title, figure, SummaryTable::mean);
    }
  }

  private void addCount(String title, String figure, ToDoubleFunction<Statistics> value) {
    if (has(figure)) {
      add(
          title,
          figure,
          result -> Long.toString(Math.round(value.applyAsDouble(result.getStatistics()))));
    }
  }

  private void add(String title, String figure, Function<Result<?>, String> format) {
    columns.add(
        new Column(
            title,
            run -> {
              String text = secondary(run, figure, format);
              return text.equals(MISSING) ? text : text + marks(run, figure);
            }));
  }

  private boolean has(String figure) {
    return runs.stream().anyMatch(run -> run.getSecondaryResults().containsKey(figure));
  }

  private static String secondary(
      RunResult run, String figure, Function<Result<?>, String> format) {
    Result<?> result = run.getSecondaryResults().get(figure);
    if (result == null) {
      return MISSING;
    }
    int iterations = run.getAggregatedResult().getIterationResults().size();
    long seen = result.getSampleCount();
    return format.apply(result)
        + (seen < iterations ? " (" + seen + " of " + iterations + ")" : "");
  }

  /**
   * Returns the warning labels for a table cell, such as {@code [NOT STEADY]}. Each label comes
   * from a secondary result. A result named {@code mark.MARK} applies to all figures, and one named
   * {@code mark.FIGURE.MARK} applies only to that figure.
   */
  private static String marks(RunResult run, String figure) {
    List<String> fired = new ArrayList<>();
    for (Result<?> result : run.getSecondaryResults().values()) {
      String label = result.getLabel();
      String mark = label.substring(label.lastIndexOf('.') + 1);
      if (result.getScore() > 0
          && (label.equals("mark." + mark) || label.equals("mark." + figure + "." + mark))) {
        fired.add(mark.replace('-', ' ').toUpperCase(Locale.ROOT));
      }
    }
    return fired.isEmpty()
        ? ""
        : fired.stream().distinct().collect(Collectors.joining(", ", " [", "]"));
  }

  private static String mean(Result<?> result) {
    return text(result, Statistics::getMean);
  }

  private static String text(Result<?> result, ToDoubleFunction<Statistics> statistic) {
    double value = statistic.applyAsDouble(result.getStatistics());
    String unit = result.getScoreUnit().replaceFirst("/op$", "");
    return Double.isFinite(value) ? Figure.of(value, unit, 1).text() : MISSING;
  }

  private static String param(RunResult run, String key) {
    return Objects.requireNonNullElse(run.getParams().getParam(key), "");
  }

  private List<String> render() {
    TextTable table = new TextTable(Collections.nCopies(columns.size(), false));
    table.add(columns.stream().map(Column::title).toList());
    for (RunResult run : runs) {
      table.add(columns.stream().map(column -> column.cell().apply(run)).toList());
    }
    return Stream.concat(table.lines().stream(), notes.stream()).toList();
  }
}
