package io.rvi.bench.report;

import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.bundle.Csv;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Figure;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One column of a table. It defines a value for each row, and whether that value is displayed,
 * written to a CSV file, or citable as a figure. A {@link Figure} is displayed with its unit and
 * marks, and stored in CSV as a bare number.
 */
public final class Column<R> {
  final String title;
  final Csv.Field<R> value;
  Function<R, String> text;
  Function<R, Optional<Figure>> figure = row -> Optional.empty();
  Function<R, List<CitedFigure>> links = row -> List.of();
  Predicate<R> isLikeControl = row -> false;
  String csvName = "";
  @Nullable String metric;

  String meaning = "";

  /** The metric of the column that this one is a count out of; null if there is none. */
  @Nullable String total;

  BiFunction<R, Measurement, Measurement> refine = (row, measurement) -> measurement;
  boolean isTotal;
  boolean isTheory;
  boolean isShown = true;
  boolean isNumber;
  boolean showsInterval;
  boolean isWide;

  Column(String title, Csv.Field<R> value) {
    this.title = title;
    this.value = value;
    this.text =
        row ->
            value.of(row) instanceof Figure one
                ? one.briefText()
                : Objects.toString(value.of(row), "-");
  }

  /** Also writes this column to the CSV file, under the given name. */
  public Column<R> csv(String name) {
    csvName = name;
    return this;
  }

  /** Displays this text instead of the plain value. */
  public Column<R> text(Function<R, String> shown) {
    text = shown;
    return this;
  }

  /**
   * Makes this column's {@link Figure} citable. The figure's id is the row's id prefix followed by
   * this name.
   */
  public Column<R> cite(String name) {
    return citeAs(name, row -> Optional.ofNullable((Figure) value.of(row)));
  }

  /**
   * Makes this column's number citable as a total over the row's trials. A row whose value is null
   * gets no figure.
   */
  public Column<R> cite(String name, String unit) {
    isTotal = true;
    return citeAs(
        name,
        row ->
            Optional.ofNullable((Number) value.of(row))
                .map(number -> Figure.of(number.doubleValue(), unit, 1)));
  }

  /** Makes this column citable as the given figure, in the rows that have one. */
  public Column<R> citeAs(String name, Function<R, Optional<Figure>> cited) {
    metric = name;
    figure = cited;
    return number();
  }

  /** Sets the sentence that says what this column's figures are. Every citable column needs one. */
  public Column<R> means(String sentence) {
    meaning = sentence;
    return this;
  }

  /**
   * Adjusts the description of how a row was measured. Use it if this column's figures were
   * measured differently from the rest of the row.
   */
  public Column<R> measured(BiFunction<R, Measurement, Measurement> change) {
    refine = change;
    return this;
  }

  /** Declares that this column counts a part of what another cited column of its row counts. */
  public Column<R> outOf(String totalMetric) {
    total = totalMetric;
    return this;
  }

  /**
   * Declares that this column's figures are write stalls. The predicate selects the rows in which
   * the stall equals the gap between writes that occurs even without a fault.
   */
  public Column<R> likeControlIf(Predicate<R> isLike) {
    isLikeControl = isLike;
    return this;
  }

  /** Displays this column's citable figure together with its interval. */
  public Column<R> withInterval() {
    showsInterval = true;
    return this;
  }

  /** Declares that this column's figures are totals over all of the row's trials. */
  public Column<R> total() {
    isTotal = true;
    return this;
  }

  /** Declares that this column's figures follow from theory or from a setting. */
  public Column<R> theory() {
    isTheory = true;
    return this;
  }

  /** Links this column to figures that are stored elsewhere. */
  public Column<R> links(Function<R, List<CitedFigure>> figures) {
    links = figures;
    return number();
  }

  /** Aligns this column to the right. */
  public Column<R> number() {
    isNumber = true;
    return this;
  }

  /** Omits this column in a terminal. */
  public Column<R> wide() {
    isWide = true;
    return this;
  }
}
