package io.rvi.bench.report;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.bundle.Csv;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.render.Block.Items;
import io.rvi.bench.render.Section;
import io.rvi.bench.render.Table;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares the columns of a table once, and derives its display, CSV file and figures from them.
 */
public final class Columns<R> {
  private final List<Column<R>> columns = new ArrayList<>();
  private final Function<R, String> idPrefix;
  private Function<R, String> subject = row -> "";

  /** Columns that define no figures. */
  public Columns() {
    this(row -> "");
  }

  /**
   * Creates columns that define figures. The id of each figure starts with its row's prefix, such
   * as {@code experiment/cell/event.}.
   */
  public Columns(Function<R, String> idPrefix) {
    this.idPrefix = idPrefix;
  }

  /**
   * Sets the words that identify a row, such as its event or slowdown. They are added to the
   * description of each figure in the row, so that the description is clear without the figure's
   * id.
   */
  public void about(Function<R, String> words) {
    subject = row -> " (" + words.apply(row) + ")";
  }

  /** Appends a displayed column. */
  public Column<R> show(String title, Csv.Field<R> value) {
    Column<R> column = new Column<>(title, value);
    columns.add(column);
    return column;
  }

  /** Appends a CSV column that is not displayed. */
  public Column<R> csv(String name, Csv.Field<R> value) {
    Column<R> column = show(name, value).csv(name);
    column.isShown = false;
    return column;
  }

  /** The CSV file. */
  public String csvText(List<R> rows) {
    Csv<R> csv = new Csv<>();
    for (Column<R> column : columns) {
      if (!column.csvName.isEmpty()) {
        csv.column(column.csvName, row -> bare(column.value.of(row)));
      }
    }
    return csv.text(rows);
  }

  private static @Nullable Object bare(@Nullable Object value) {
    return value instanceof Figure figure ? figure.value() : value;
  }

  /**
   * Returns the citable figures with their meanings. The function {@code how} describes how a row
   * was measured. It must return a new {@code Measurement} on each call, because that class is
   * mutable.
   */
  public List<DescribedFigure> described(List<R> rows, Function<R, Measurement> how) {
    List<DescribedFigure> described = new ArrayList<>();
    for (R row : rows) {
      for (Column<R> column : columns) {
        figure(column, row)
            .map(figure -> describe(column, row, figure, column.refine.apply(row, how.apply(row))))
            .ifPresent(described::add);
      }
    }
    return described;
  }

  private DescribedFigure describe(Column<R> column, R row, CitedFigure figure, Measurement how) {
    String meaning =
        column.meaning.replaceFirst("(?=\\.$)", Matcher.quoteReplacement(subject.apply(row)));
    if (column.total != null) {
      how.outOf(FigureId.parse(idPrefix.apply(row) + column.total).metric());
    }
    if (column.isTheory) {
      return how.theory(figure, meaning);
    }
    return column.isTotal ? how.total(figure, meaning) : how.statistic(figure, meaning);
  }

  private Optional<CitedFigure> figure(Column<R> column, R row) {
    return column
        .figure
        .apply(row)
        .map(
            figure ->
                Figures.cite(idPrefix.apply(row) + column.metric, figure)
                    .withLikeControl(column.isLikeControl.test(row)));
  }

  /**
   * Returns a section that shows the finding, the table, the notes, and a legend of the table's
   * intervals and marks, in that order.
   */
  public Section section(String title, String finding, List<R> rows, List<String> notes) {
    List<String> all = new ArrayList<>(notes);
    all.addAll(
        Figures.intervalLegend(
            shown()
                .filter(column -> column.showsInterval)
                .flatMap(column -> rows.stream().flatMap(row -> figure(column, row).stream()))
                .toList()));
    markLegend(rows).ifPresent(all::add);
    return Section.of(title, table(finding, rows), Items.of(all));
  }

  /** The displayed table. */
  public Table table(String caption, List<R> rows) {

    return new Table(
        caption,
        shown().map(one -> new Table.Heading(one.title, one.isNumber, one.isWide)).toList(),
        rows.stream().map(row -> new Table.Row("", cells(row))).toList());
  }

  private List<Table.Cell> cells(R row) {
    return shown().map(column -> cell(column, row)).toList();
  }

  private Table.Cell cell(Column<R> column, R row) {
    List<CitedFigure> links = column.links.apply(row);

    return new Table.Cell(
        column.showsInterval
            ? figure(column, row).map(Figures::withInterval).orElse("-")
            : column.text.apply(row),
        column.metric == null
            ? links.stream().map(CitedFigure::id).toList()
            : List.of(FigureId.parse(idPrefix.apply(row) + column.metric)),
        "");
  }

  private Stream<Column<R>> shown() {
    return columns.stream().filter(column -> column.isShown);
  }

  /** Explains the letters that follow marked figures. */
  Optional<String> markLegend(List<R> rows) {
    return Mark.legend(
        shown().flatMap(column -> rows.stream().flatMap(row -> marks(column, row).stream())));
  }

  private List<Mark> marks(Column<R> column, R row) {
    return column.value.of(row) instanceof Figure figure ? figure.marks() : List.of();
  }
}
