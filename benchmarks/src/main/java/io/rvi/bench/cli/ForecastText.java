package io.rvi.bench.cli;

import static io.rvi.bench.report.TextTable.Align.LEFT;
import static io.rvi.bench.report.TextTable.Align.RIGHT;

import io.rvi.bench.config.OpenEnds.Figure;
import io.rvi.bench.config.OpenEnds.Mark;
import io.rvi.bench.config.OpenEnds.Relation;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.figure.MeasuredSystem;
import io.rvi.bench.model.Forecast;
import io.rvi.bench.model.Protocol;
import io.rvi.bench.model.Quorums;
import io.rvi.bench.model.Scenario;
import io.rvi.bench.predict.ScenarioFile;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.report.TextTable;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The table and legend that {@code predict} prints, within 120 columns. */
final class ForecastText {
  private static final int WIDTH = 120;
  private static final String SATURATED = "SATURATED";

  private record Column(
      String title, boolean isNumber, @Nullable Figure figure, Function<Forecast, Object> cell) {
    Column(String title, boolean isNumber, Function<Forecast, Object> cell) {
      this(title, isNumber, null, cell);
    }

    String text(Forecast row, List<Mark> marks, boolean isLimitAssumed) {
      if (isLimitAssumed && (isCapacity() || (isLatency() && row.latency().p50Ms() == null))) {
        return "-";
      }
      return sign(relations(marks, row.design(), row.replicas(), figure)) + cell.apply(row);
    }

    boolean isCapacity() {
      return figure == Figure.RATE_MAX || equals(BOTTLENECK);
    }

    boolean isLatency() {
      return figure == Figure.P50 || figure == Figure.P99;
    }
  }

  private static final Column BOTTLENECK = new Column("by", false, row -> row.latency().tightest());

  private static final List<Column> COLUMNS =
      List.of(
          new Column("n", true, Forecast::replicas),
          new Column("design", false, ForecastText::design),
          new Column("hosts", true, Forecast::machines),
          new Column("p50 wait", true, Figure.P50, row -> milliseconds(row.latency().p50Ms())),
          new Column("p99 wait", true, Figure.P99, row -> milliseconds(row.latency().p99Ms())),
          new Column(
              "max/s", true, Figure.RATE_MAX, row -> format("%.0f", row.latency().rateMax())),
          BOTTLENECK,
          new Column("W", true, row -> row.tolerance().writesResume()),
          new Column("Wh", true, Forecast::machineFailuresTolerated),
          new Column("L", true, row -> row.tolerance().permanentLoss()),
          new Column("min/yr", true, row -> minutes(row.availability().minutesPerYear())),
          new Column("bound", true, row -> bound(row, bounds -> minutes(bounds.minutesPerYear()))),
          new Column("loss/yr", true, row -> probability(row.durability().yearlyLoss())),
          new Column("indep.", true, row -> probability(row.durability().yearlyLossIndependent())),
          new Column("bound", true, row -> bound(row, bounds -> probability(bounds.yearlyLoss()))));

  private static final List<String> LEGEND =
      List.of(
          "- dedicated, co-located: ZooKeeper has its own machines, or shares the replicas'."
              + " hosts: all machines.",
          "- W: replica crashes survived. Wh: host failures survived, ZooKeeper's included."
              + " L: disk losses always survived.",
          "- min/yr: minutes a year without writes, failovers included. Its bound assumes that"
              + " writes always need ZooKeeper.",
          "- loss/yr: yearly probability that disk failures lose a record; indep. leaves out"
              + " failures of all disks at once.",
          "  Its bound assumes that every record stays on the fewest replicas allowed.");

  private static final List<String> THEORY_ONLY =
      List.of(
          "The waits, in ms, are for networks and disks. They omit each implementation's own cost,"
              + " which decides within a data",
          "centre, so they do not say which backend is faster. To compare latencies, add --from"
              + " LatencyByReplicas.");

  private static final List<String> MARKS =
      List.of(
          "- A marked figure depends on delays outside the given quantiles. The true one is at least"
              + " (>) or at most (<) this,",
          "  or may be on either side (~). Give p0 and p100 to remove" + " the marks.");

  private static final String WITHOUT_FSYNC =
      "- loss/yr omits power losses. Without fsync, one can lose records under Raft (two if n is"
          + " even), and m under ISR.";

  private static final String ONE_FLUSH =
      "- An fsync counts as one flush, as for raft. On a run's simulated disk, isr takes two on each"
          + " node, and kafka six.";

  private static final String MODEL_ONLY =
      "Model only, no backend implements these (w, e: write and election quorum; the witnesses"
          + " count towards n):";

  private ForecastText() {}

  /**
   * Returns the lines of the table and its legend. In {@code forecasts}, the designs that no
   * backend implements must come last.
   *
   * @param fitted latencies that include the backends' measured overheads, or null. They replace
   *     the theoretical latencies, so that the output gives only one answer.
   */
  static List<String> lines(
      List<Forecast> forecasts,
      @Nullable FittedLatency fitted,
      List<Mark> marks,
      double lostInPowerLoss,
      ScenarioFile given) {
    Predicate<Forecast> isAssumed = row -> given.assumedLimits().contains(row.latency().tightest());
    List<Column> columns = new ArrayList<>(COLUMNS);
    columns.removeIf(column -> fitted != null && column.isLatency());
    columns.removeIf(column -> column.isCapacity() && forecasts.stream().allMatch(isAssumed));
    TextTable table =
        new TextTable(columns.stream().map(one -> one.isNumber() ? RIGHT : LEFT).toList());
    table.add(columns.stream().map(Column::title).toList());
    for (Forecast row : forecasts) {
      table.add(
          columns.stream().map(column -> column.text(row, marks, isAssumed.test(row))).toList());
    }
    String overload = forecasts.stream().allMatch(isAssumed) ? "-" : SATURATED;
    List<String> lines =
        new ArrayList<>(fitted == null ? THEORY_ONLY : latencies(fitted, marks, overload));
    lines.addAll(table.lines());
    int modelOnly = (int) forecasts.stream().filter(Forecast::modelOnly).count();
    if (modelOnly > 0) {
      lines.add(lines.size() - modelOnly, MODEL_ONLY);
    }
    lines.add(
        forecasts.stream().anyMatch(isAssumed)
            ? "- To learn whether a design sustains your rate, give leaderService, linkBytesPerSecond"
                + " and, with flush each, fsyncDelay."
            : "- max/s, by: the highest rate, and what limits it.");
    if (given.scenario().load().persistence() != Scenario.Persistence.NONE) {
      lines.add(ONE_FLUSH);
    }
    lines.addAll(LEGEND);
    if (!marks.isEmpty()) {
      lines.addAll(MARKS);
    }
    lines.add(
        format(
            "- Every design sends n - 1 copies and stores n, less its witnesses."
                + " A power loss of all hosts loses %.0f records.",
            lostInPowerLoss));
    if (forecasts.stream().anyMatch(row -> row.powerLossesTolerated() < row.replicas())) {
      lines.add(WITHOUT_FSYNC);
    }
    if (!given.assumed().isEmpty()) {
      String assumed = String.join(", ", given.assumed());
      lines.addAll(TextRenderer.wrap("- Not in the file, assumed: " + assumed + ".", WIDTH));
    }
    return lines;
  }

  /** Judges the waits alone, so it can rule out a design but never confirm one. */
  static List<String> limit(List<Forecast> designs, double limitMs, ScenarioFile given) {
    String limit = "the p99 limit of " + Digits.plain(limitMs) + " ms";
    List<String> lines = new ArrayList<>();
    for (Forecast row : designs) {
      Double p99Ms = row.latency().p99Ms();
      if (p99Ms == null
          ? !given.assumedLimits().contains(row.latency().tightest())
          : p99Ms > limitMs) {
        lines.add(
            "- The waits of "
                + design(row)
                + " at n = "
                + row.replicas()
                + " exceed "
                + limit
                + ".");
      }
    }
    lines.add(
        (lines.isEmpty() ? "- No design's waits exceed " + limit + ". " : "- ")
            + "Only \"rvi jmh -c FILE\" can show that a design meets it.");
    return lines;
  }

  private static List<String> latencies(FittedLatency fitted, List<Mark> marks, String overload) {
    TextTable table = new TextTable(List.of(RIGHT, LEFT, RIGHT, RIGHT, RIGHT, RIGHT, LEFT));
    table.add(
        List.of("n", "backend", "p50 ms", "p99 ms", "p50 overhead", "p99 overhead", "measured in"));
    for (FittedLatency.Row row : fitted.latencies()) {
      table.add(
          List.of(
              String.valueOf(row.replicas()),
              row.backend(),
              row.p50Ms() == null
                  ? overload
                  : sign(row, marks, Figure.P50) + milliseconds(row.p50Ms()),
              row.p99Ms() == null
                  ? overload
                  : sign(row, marks, Figure.P99) + milliseconds(row.p99Ms()),
              milliseconds(row.overheadP50Ms()),
              milliseconds(row.overheadP99Ms()),
              row.cell() + io.rvi.bench.stats.Mark.suffix(row.marks())));
    }
    List<String> notes = new ArrayList<>();
    notes.add(
        "- Modelled append latency, lowest median first. It includes the overhead that "
            + (fitted.bundle() + " (" + fitted.standing() + ") measured for ")
            + Sentence.names(fitted.systems().stream().map(MeasuredSystem::words))
            + (fitted.processor().isEmpty() ? " on its hosts" : " on " + fitted.processor())
            + " at "
            + format("%.0f appends a second.", fitted.ratePerSecond())
            + " On short links the p99 can be far off; docs/reference/predict.md gives the"
            + " error.");
    if (fitted.latencies().stream().anyMatch(FittedLatency.Row::atLeast)) {
      notes.add(
          "- > marks a lower bound. At this rate, appends may also wait for room in a window or on"
              + " their connection, which the model leaves out.");
    }
    if (!fitted.unmeasuredReplicas().isEmpty()) {
      notes.add(
          fitted.unmeasuredReplicas().stream()
              .map(String::valueOf)
              .collect(
                  Collectors.joining(
                      ", ", "- The bundle has no latency in this flush class for n = ", ".")));
    }
    List<String> lines = new ArrayList<>(table.lines());
    notes.forEach(note -> lines.addAll(TextRenderer.wrap(note, WIDTH)));
    lines.add("");
    return lines;
  }

  private static Set<Relation> relations(
      List<Mark> marks, Forecast.Design design, int replicas, @Nullable Figure figure) {
    return marks.stream()
        .filter(mark -> mark.design() == design && mark.replicas() == replicas)
        .filter(mark -> mark.figure() == figure)
        .map(Mark::relation)
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(Relation.class)));
  }

  private static String sign(FittedLatency.Row row, List<Mark> marks, Figure figure) {
    Forecast.Design design =
        row.protocol() == Protocol.MAJORITY ? Forecast.Design.RAFT : Forecast.Design.ISR_DEDICATED;
    Set<Relation> relations = relations(marks, design, row.replicas(), figure);
    if (row.atLeast()) {
      relations.add(Relation.AT_LEAST);
    }
    return sign(relations);
  }

  private static String sign(Set<Relation> relations) {
    if (relations.isEmpty()) {
      return "";
    }
    return switch (relations.size() > 1 ? Relation.EITHER_SIDE : relations.iterator().next()) {
      case AT_LEAST -> ">";
      case AT_MOST -> "<";
      case EITHER_SIDE -> "~";
    };
  }

  private static String design(Forecast row) {
    return switch (row.design()) {
      case ISR_DEDICATED -> "isr m=" + row.minInSync() + " dedicated";
      case ISR_COLOCATED -> "isr m=" + row.minInSync() + " co-located";
      case RAFT -> "raft";
      case CUSTOM_QUORUMS -> {
        Quorums quorums = Objects.requireNonNull(row.quorums());
        String witnesses = quorums.witnesses() == 0 ? "" : " witness=" + quorums.witnesses();
        yield "w=" + quorums.write() + " e=" + quorums.election() + witnesses;
      }
    };
  }

  private static String bound(Forecast row, Function<Forecast.Bounds, String> figure) {
    return row.bounds() == null ? "-" : figure.apply(row.bounds());
  }

  private static String milliseconds(@Nullable Double value) {
    return value == null ? SATURATED : format("%.3f", value);
  }

  private static String minutes(@Nullable Double value) {
    return value == null ? "-" : format(value < 100 ? "%.2f" : "%.0f", value);
  }

  private static String probability(double value) {
    return format("%.1e", value);
  }

  private static String format(String format, double value) {
    return String.format(Locale.ROOT, format, value);
  }
}
