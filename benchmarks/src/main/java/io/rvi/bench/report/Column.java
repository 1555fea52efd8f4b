package io.rvi.bench.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.experiment.Tables;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One column of the decision table.
 *
 * @param title its heading
 * @param rank 0 for columns that are never left out; of the others the highest goes first where a
 *     terminal is too narrow
 * @param isNumber whether it is set flush right
 * @param cell the text of a row
 * @param figures the figures that the text is of, as {@code experiment/metric} of the row's cell,
 *     or several of them with a bar between, of which the first counts that the row has; of a
 *     column without any, the text is a condition or a remark
 */
record Column(
    String title, int rank, boolean isNumber, Function<Row, String> cell, List<String> figures) {
  private static final Column LOST =
      of("lost acked", 0, Column::lost, "tolerance/acked.lost", "tolerance/acked.checked");

  /** All columns, in their order. */
  static final List<Column> ALL =
      List.of(
          new Column("n", 0, true, row -> Integer.toString(row.replicas()), List.of()),
          new Column("backend", 0, false, ReportData::backend, List.of()),
          new Column("flush", 0, false, Row::flush, List.of()),
          of("p50", 0, row -> row.load().p50().briefText(), "latency/append.response.p50"),
          of("p99", 0, row -> row.load().p99().briefText(), "latency/append.response.p99"),
          of(
              "p50/floor",
              3,
              row -> row.load().floorRatio().briefText(),
              "floor/append.response.p50.ratio"),
          of("records/s", 1, row -> bare(row.load().throughput()), "throughput/append.saturation"),
          of(
              "W theory",
              0,
              row -> theory(row.faults().writesResume()),
              "tolerance/writes-resume.theory"),
          of(
              "W seen",
              0,
              row -> measured(row.faults().writesResume()),
              "tolerance/writes-resume.measured"),
          LOST,
          of("outage", 1, row -> row.faults().outage().briefText(), "outage/leader-kill"),
          of(
              "L theory",
              2,
              row -> theory(row.faults().permanentLoss()),
              "tolerance/permanent-loss.theory"),
          of(
              "L seen",
              2,
              row -> measured(row.faults().permanentLoss()),
              "tolerance/permanent-loss.measured"),
          new Column("marks", 0, false, row -> marks(row), List.of()));

  /** What a page has room for beside, and what it says in one column that others say in two. */
  private static final List<Column> PAGE =
      List.of(
          ofTolerance("W", row -> row.faults().writesResume(), "writes-resume"),
          LOST,
          fromBook("leader killed", "outage/leader-kill.p50|outage/leader-kill"),
          fromBook("follower killed", "outage/follower-kill.p50"),
          ofTolerance("L", row -> row.faults().permanentLoss(), "permanent-loss"),
          fromBook("L_full", "tolerance/permanent-loss-full.measured"),
          fromBook("stored", "cost/copies.stored"),
          fromBook("sent", "cost/copies.sent"));

  /** How many columns come before those of {@link #PAGE}: what was run, and how fast it was. */
  private static final int PAGE_FROM = 7;

  Column {
    figures = List.copyOf(figures);
  }

  private static Column of(String title, int rank, Function<Row, String> cell, String... figures) {
    return new Column(title, rank, true, cell, List.of(figures));
  }

  private static Column fromBook(String title, String figure) {
    return new Column(title, 0, true, row -> "", List.of(figure));
  }

  /** What was seen; in brackets what theory says, where nothing was tried. */
  private static Column ofTolerance(
      String title, Function<Row, Tolerance> tolerance, String metric) {
    String figure = "tolerance/" + metric;
    return of(
        title,
        0,
        row -> tolerance(tolerance.apply(row)),
        figure + ".measured|" + figure + ".theory");
  }

  /** Columns of a page: all that some row has a value for. */
  static List<Column> ofPage(List<Row> rows, FigureBook book) {
    List<Column> columns = new ArrayList<>(ALL.subList(0, PAGE_FROM));
    columns.addAll(PAGE);
    if (rows.stream().anyMatch(row -> !row.marks().isEmpty())) {
      columns.add(ALL.get(ALL.size() - 1));
    }
    columns.removeIf(
        column ->
            !column.figures().isEmpty()
                && rows.stream()
                    .flatMap(row -> column.figures(row, book).stream())
                    .allMatch(figure -> figure.value() == null));
    return columns;
  }

  /** The figures of a row that the bundle has. */
  List<CitedFigure> figures(Row row, FigureBook book) {
    return figures.stream().flatMap(names -> first(names, row, book).stream()).toList();
  }

  /** The first that has a value; where none has, the first that says why. */
  private static Optional<CitedFigure> first(String names, Row row, FigureBook book) {
    List<CitedFigure> found =
        Arrays.stream(names.split("\\|", -1))
            .map(name -> name.split("/", 2))
            .flatMap(parts -> book.find(new FigureId(parts[0], row.cell(), parts[1])).stream())
            .toList();
    return found.stream()
        .filter(figure -> figure.value() != null)
        .findFirst()
        .or(() -> found.stream().findFirst());
  }

  /** The text of a row on a page. */
  String text(Row row, FigureBook book) {
    String text = cell.apply(row);
    return text.isEmpty() && isNumber
        ? figures(row, book).stream().findFirst().map(Column::words).orElse("-")
        : text;
  }

  /** Times with their unit; what is counted is said by the heading. Few kills make no median. */
  private static String words(CitedFigure figure) {
    if (!figure.unit().equals("ms")) {
      return figure.bareText();
    }
    int kills = figure.id().metric().contains("-kill") ? figure.forks() : 0;
    return kills > 0 && kills < Tables.FORKS_FOR_INTERVAL
        ? figure.shortText() + (kills == 1 ? " (1 kill)" : " (" + kills + " kills)")
        : figure.shortText();
  }

  /** Marks without what explains them, which stands below the table. */
  static String marks(Row row) {
    return row.marks().stream()
        .map(mark -> mark.contains(":") ? mark.substring(0, mark.indexOf(':')) : mark)
        .distinct()
        .collect(Collectors.joining(", "));
  }

  private static String theory(Tolerance tolerance) {
    return Integer.toString(tolerance.theory());
  }

  private static String measured(Tolerance tolerance) {
    Integer measured = tolerance.measured();
    if (measured == null) {
      return "-";
    }
    return tolerance.contradicted() ? measured + " (!)" : measured.toString();
  }

  private static String lost(Row row) {
    if (row.faults().trials() == 0) {
      return "-";
    }
    return String.format(Locale.ROOT, "%d of %d", row.faults().lost(), row.faults().acked());
  }

  /** The number without its unit, which the heading has. */
  static String bare(Figure figure) {
    return figure.briefText().replace(" " + figure.unit(), "");
  }

  /** Explains the letters that follow the marked figures of these rows. */
  static Optional<String> legend(List<Row> rows) {
    return Mark.legend(
        rows.stream()
            .map(Row::load)
            .flatMap(load -> Stream.of(load.p50(), load.p99(), load.throughput()))
            .flatMap(figure -> figure.marks().stream()));
  }

  /** The measured count, or the theory in parentheses if there is none. */
  static String tolerance(Tolerance of) {
    return of.measured() == null ? "(" + theory(of) + ")" : measured(of);
  }
}
