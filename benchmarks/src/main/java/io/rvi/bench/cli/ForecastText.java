package io.rvi.bench.cli;

import io.rvi.bench.config.internal.OpenEnds.Figure;
import io.rvi.bench.config.internal.OpenEnds.Mark;
import io.rvi.bench.model.internal.Forecast;
import io.rvi.bench.model.internal.Quorums;
import io.rvi.bench.report.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The table and legend that {@code predict} prints, within 120 columns. */
final class ForecastText {
  private static final int WIDTH = 120;

  private record Column(
      String title, boolean isNumber, @Nullable Figure figure, Function<Forecast, Object> cell) {
    Column(String title, boolean isNumber, Function<Forecast, Object> cell) {
      this(title, isNumber, null, cell);
    }

    String text(Forecast row, List<Mark> marks) {
      return marks.stream()
              .filter(mark -> mark.design() == row.design() && mark.replicas() == row.replicas())
              .filter(mark -> mark.figure() == figure)
              .map(ForecastText::sign)
              .collect(Collectors.joining())
          + cell.apply(row);
    }
  }

  private static final List<Column> COLUMNS =
      List.of(
          new Column("n", true, Forecast::replicas),
          new Column("design", false, ForecastText::design),
          new Column("hosts", true, Forecast::machines),
          new Column("p50 ms", true, Figure.P50, row -> milliseconds(row.latency().p50Ms())),
          new Column("p99 ms", true, Figure.P99, row -> milliseconds(row.latency().p99Ms())),
          new Column(
              "max/s", true, Figure.RATE_MAX, row -> format("%.0f", row.latency().rateMax())),
          new Column("by", false, row -> row.latency().tightest()),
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
          "- p50, p99: append latency at the given rate. max/s, by: the highest rate, and what"
              + " limits it.",
          "- W: replica crashes tolerated. Wh: host failures tolerated, ZooKeeper's included."
              + " L: disk losses always tolerated.",
          "- min/yr: minutes a year without writes, failovers included. Its bound assumes that"
              + " writes always need ZooKeeper.",
          "- loss/yr: yearly probability that disk failures lose a record; indep. leaves out"
              + " failures of all disks at once.",
          "  Its bound assumes that every record stays on the fewest replicas allowed.");

  private static final List<String> MARKS =
      List.of(
          "- A marked figure depends on delays outside the given quantiles. The true one is at least"
              + " (>) or at most (<) this,",
          "  or may be on either side (~). Give p0 and p100 to remove" + " the marks.");

  private static final String MODEL_ONLY =
      "Model only, no backend implements these (w, e: write and election quorum; the witnesses"
          + " count towards n):";

  private ForecastText() {}

  /** The model-only forecasts must come last. */
  static List<String> lines(
      List<Forecast> forecasts, List<Mark> marks, double lostInPowerLoss, List<String> assumed) {
    TextTable table = new TextTable(COLUMNS.stream().map(Column::isNumber).toList());
    table.add(COLUMNS.stream().map(Column::title).toList());
    for (Forecast row : forecasts) {
      table.add(COLUMNS.stream().map(column -> column.text(row, marks)).toList());
    }
    List<String> lines = new ArrayList<>(table.lines());
    int modelOnly = (int) forecasts.stream().filter(Forecast::modelOnly).count();
    if (modelOnly > 0) {
      lines.add(lines.size() - modelOnly, MODEL_ONLY);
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
    addAssumed(assumed, lines);
    return lines;
  }

  private static void addAssumed(List<String> assumed, List<String> lines) {
    StringBuilder line = new StringBuilder("- Not in the file, assumed:");
    for (int i = 0; i < assumed.size(); i++) {
      String item = " " + assumed.get(i) + (i == assumed.size() - 1 ? "." : ",");
      if (line.length() + item.length() > WIDTH) {
        lines.add(line.toString());
        line = new StringBuilder(" ");
      }
      line.append(item);
    }
    if (!assumed.isEmpty()) {
      lines.add(line.toString());
    }
  }

  private static String sign(Mark mark) {
    return switch (mark.relation()) {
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
    return value == null ? "SATURATED" : format("%.3f", value);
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
