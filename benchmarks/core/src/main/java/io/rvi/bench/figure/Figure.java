package io.rvi.bench.figure;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.stats.Mark;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * One number of a table, with the context needed to interpret it. Its JSON has no NaN or infinity:
 * a missing value is null, and the remark says why.
 *
 * @param unit such as {@code ms}, {@code records/s} or {@code x} for a ratio
 * @param low the lower end of its interval; null if the sample is too small for one
 * @param high the upper end of its interval, or null
 * @param atLeast whether the value is a lower bound, as for a percentile that falls among failed
 *     operations, or an outage that outlasted the observation
 * @param forks the sample size: the number of fresh clusters, or of trials if they share clusters
 * @param remark why there is no value, or how to read it; may be empty
 * @param marks warnings that are printed with the value
 * @param intervalKind what the interval's ends mean. It is not in this record's JSON; bundles store
 *     it only in a {@code CitedFigure}
 */
public record Figure(
    @Nullable Double value,
    String unit,
    @Nullable Double low,
    @Nullable Double high,
    boolean atLeast,
    int forks,
    String remark,
    List<Mark> marks,
    @JsonIgnore IntervalKind intervalKind) {

  /** Checks that every number is finite. */
  public Figure {
    requireFinite(value);
    requireFinite(low);
    requireFinite(high);
    marks =
        marks == null
            ? List.of()
            : List.copyOf(marks); // Bundles of format version 1 store no marks.
    intervalKind = Objects.requireNonNullElse(intervalKind, IntervalKind.CONFIDENCE);
  }

  /** A figure whose interval, if it has one, is a 95% confidence interval. */
  public Figure(
      @Nullable Double value,
      String unit,
      @Nullable Double low,
      @Nullable Double high,
      boolean atLeast,
      int forks,
      String remark,
      List<Mark> marks) {
    this(value, unit, low, high, atLeast, forks, remark, marks, IntervalKind.CONFIDENCE);
  }

  /** An unmarked figure. */
  public Figure(
      @Nullable Double value,
      String unit,
      @Nullable Double low,
      @Nullable Double high,
      boolean atLeast,
      int forks,
      String remark) {
    this(value, unit, low, high, atLeast, forks, remark, List.of());
  }

  /** A value without an interval. */
  public static Figure of(double value, String unit, int forks) {
    return new Figure(value, unit, null, null, false, forks, "");
  }

  /** A lower bound. */
  public static Figure atLeast(double value, String unit, int forks) {
    return new Figure(value, unit, null, null, true, forks, "");
  }

  /** A figure without a value; the reason becomes its remark. */
  public static Figure missing(String unit, String reason) {
    return new Figure(null, unit, null, null, false, 0, reason);
  }

  /** This figure with another remark. */
  public Figure withRemark(String words) {
    return new Figure(value, unit, low, high, atLeast, forks, words, marks, intervalKind);
  }

  /** This figure with another kind of interval. */
  public Figure withIntervalKind(IntervalKind kind) {
    return new Figure(value, unit, low, high, atLeast, forks, remark, marks, kind);
  }

  /** This figure with additional marks. */
  public Figure withMarks(Collection<Mark> more) {
    return new Figure(
        value, unit, low, high, atLeast, forks, remark, Mark.union(marks, more), intervalKind);
  }

  /** This figure without some of its marks. */
  public Figure withoutMarks(Collection<Mark> dropped) {
    List<Mark> kept = marks.stream().filter(mark -> !dropped.contains(mark)).toList();
    return new Figure(value, unit, low, high, atLeast, forks, remark, kept, intervalKind);
  }

  /**
   * Formats the figure with three significant digits, such as {@code 1.23 ms}, {@code >= 10000 ms}
   * or {@code n/a}.
   */
  public String text() {
    return valueText() + Mark.suffix(marks);
  }

  /**
   * Like {@link #text}, but abbreviates the marks to letters, for tables that print a {@link
   * Mark#legend}.
   */
  public String briefText() {
    return valueText() + Mark.letters(marks);
  }

  private String valueText() {
    return valueText(Digits::aligned, unit.equals("x") ? "x" : " " + unit);
  }

  /** The value or its bound, followed by {@code suffix}; {@code n/a} if there is none. */
  public String valueText(DoubleFunction<String> digits, String suffix) {
    return value == null ? "n/a" : (atLeast ? ">= " : "") + digits.apply(value) + suffix;
  }

  /** The ends of the interval, such as {@code 1.2 to 1.4}; empty if there is none. */
  public Optional<String> ends(DoubleFunction<String> digits) {
    return low == null || high == null
        ? Optional.empty()
        : Optional.of(digits.apply(low) + " to " + digits.apply(high));
  }

  /** A copy for quoting, with large times and rates rounded to three digits. Counts stay exact. */
  public Figure rounded() {
    return new FigureUnit(unit).counts()
        ? this
        : new Figure(
            round(value),
            unit,
            round(low),
            round(high),
            atLeast,
            forks,
            remark,
            marks,
            intervalKind);
  }

  private @Nullable Double round(@Nullable Double number) {
    if (number == null || Math.abs(number) < 1000) {
      return number;
    }
    RoundingMode mode = atLeast ? RoundingMode.FLOOR : RoundingMode.HALF_UP;
    return BigDecimal.valueOf(number).round(new MathContext(3, mode)).doubleValue();
  }

  private static void requireFinite(@Nullable Double number) {
    if (number != null && !Double.isFinite(number)) {
      throw new IllegalArgumentException(
          "a figure is finite, or missing for a reason, not " + number);
    }
  }
}
