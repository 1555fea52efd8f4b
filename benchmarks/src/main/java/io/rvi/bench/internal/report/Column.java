package io.rvi.bench.internal.report;

import io.rvi.bench.experiment.Figure;
import io.rvi.bench.internal.csv.Csv;
import io.rvi.bench.internal.document.Table;
import io.rvi.bench.result.CitedFigure;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One value of a row, and where it appears: in a displayed table, in a CSV file, as a citable
 * figure. A {@link Figure} is displayed with its unit and marks, and stored in CSV as a bare
 * number.
 */
public final class Column<R> {
  final String title;
  final Csv.Field<R> value;
  Function<R, String> text;
  Function<R, Optional<Figure>> figure = row -> Optional.empty();
  Function<R, List<CitedFigure>> links = row -> List.of();
  String csvName = "";
  @Nullable String metric;
  String legend = "";
  boolean isShown = true;
  boolean isNumber;
  int dropOrder;

  Column(String title, Csv.Field<R> value) {
    this.title = title;
    this.value = value;
    this.text =
        row ->
            value.of(row) instanceof Figure one
                ? one.briefText()
                : Objects.toString(value.of(row), "-");
  }

  /** Also writes it to the CSV file under this name. */
  public Column<R> csv(String name) {
    csvName = name;
    return this;
  }

  /** Displays this text instead of the plain value. */
  public Column<R> text(Function<R, String> shown) {
    text = shown;
    return this;
  }

  /** Makes a {@link Figure} citable under the row's id prefix followed by this name. */
  public Column<R> cite(String name) {
    return citeAs(name, row -> Optional.ofNullable((Figure) value.of(row)));
  }

  /** Makes a plain number citable. A row without the number has no such figure. */
  public Column<R> cite(String name, String unit) {
    return citeAs(
        name,
        row ->
            Optional.ofNullable((Number) value.of(row))
                .map(number -> Figure.of(number.doubleValue(), unit, 1)));
  }

  /** Makes it citable as the given figure, in the rows that have one. */
  public Column<R> citeAs(String name, Function<R, Optional<Figure>> cited) {
    metric = name;
    figure = cited;
    return number();
  }

  /** Links it to figures that are stored elsewhere. */
  public Column<R> links(Function<R, List<CitedFigure>> figures) {
    links = figures;
    return number();
  }

  /** Aligns it to the right. */
  public Column<R> number() {
    isNumber = true;
    return this;
  }

  /** Leaves it out in a terminal. */
  public Column<R> wide() {
    return dropOrder(Table.NOT_IN_TERMINAL);
  }

  /** Lets a narrow terminal drop it, before the columns of a lower order. */
  public Column<R> dropOrder(int order) {
    dropOrder = order;
    return this;
  }

  /** Explains it in the table's legend. */
  public Column<R> legend(String meaning) {
    legend = title + ": " + meaning + ". ";
    return this;
  }
}
