package io.rvi.bench.result;

import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.stats.Mark;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One number of a run, with the id by which it is cited. A number that could not be measured is
 * null and has a reason; it is never a zero, a NaN or a missing row.
 *
 * @param value the value, or null if there is none
 * @param low the lower end of its interval, or null if the run does not support an interval
 * @param high the upper end of its interval, or null
 * @param atLeast whether the value is only a lower bound, because operations missed their deadline
 * @param forks the number of observations behind a median or extreme, or 1 for a total; see {@link
 *     FigureBasis}
 * @param unit such as {@code ms}, {@code records/s}, {@code crashes}; empty for a bare number
 * @param note the reason if there is no value, otherwise a caveat or an empty string
 * @param marks warnings that are printed with the value
 * @param intervalKind what the interval's ends mean
 * @param likeControl whether the figure is a stall that is indistinguishable from the gap between
 *     writes without a fault
 */
public record CitedFigure(
    FigureId id,
    @Nullable Double value,
    @Nullable Double low,
    @Nullable Double high,
    boolean atLeast,
    int forks,
    String unit,
    String note,
    List<Mark> marks,
    IntervalKind intervalKind,
    boolean likeControl) {

  /**
   * Whole numbers up to this limit are exact in a double, and are written without a decimal point.
   */
  private static final double EXACT_MAX = 1L << 53;

  /** Checks that the numbers are finite and that a missing value has a reason. */
  public CitedFigure {
    requireFinite(id, value);
    requireFinite(id, low);
    requireFinite(id, high);
    if (value == null && note.isBlank()) {
      throw new IllegalArgumentException(id + " is missing without a reason");
    }
    marks = List.copyOf(marks);
  }

  /** A figure whose interval, if it has one, is a 95% confidence interval. */
  public CitedFigure(
      FigureId id,
      @Nullable Double value,
      @Nullable Double low,
      @Nullable Double high,
      boolean atLeast,
      int forks,
      String unit,
      String note,
      List<Mark> marks) {
    this(id, value, low, high, atLeast, forks, unit, note, marks, IntervalKind.CONFIDENCE, false);
  }

  /** Creates a figure without warning marks. */
  public CitedFigure(
      FigureId id,
      @Nullable Double value,
      @Nullable Double low,
      @Nullable Double high,
      boolean atLeast,
      int forks,
      String unit,
      String note) {
    this(id, value, low, high, atLeast, forks, unit, note, List.of());
  }

  private static void requireFinite(FigureId id, @Nullable Double number) {
    if (number != null && !Double.isFinite(number)) {
      throw new IllegalArgumentException(id + " is " + number + ": a missing figure has a reason");
    }
  }

  /**
   * A figure that was measured once and has no interval.
   *
   * @param value a finite number
   */
  public static CitedFigure of(FigureId id, double value, String unit) {
    return new CitedFigure(id, value, null, null, false, 1, unit, "");
  }

  /**
   * A figure that could not be measured.
   *
   * @param reason why not; must not be blank
   */
  public static CitedFigure missing(FigureId id, String unit, String reason) {
    return new CitedFigure(id, null, null, null, false, 0, unit, reason);
  }

  /** The value at full precision, such as {@code >= 10000 ms}; {@code n/a} if there is none. */
  public String text() {
    return format(CitedFigure::plain, unit);
  }

  /**
   * The value with three significant digits, such as {@code >= 10000 ms} or {@code 1.23 ms}. A
   * stall that is indistinguishable from the gap without a fault is shown as {@code none (16.9
   * ms)}.
   */
  public String shortText() {
    return shortText(unit);
  }

  String shortText(String shownUnit) {
    String text = format(CitedFigure::threeDigits, shownUnit);
    return likeControl ? "none (" + text + ")" : text;
  }

  /** The value with three significant digits and no unit. */
  public String bareText() {
    return format(CitedFigure::threeDigits, "");
  }

  private String format(DoubleFunction<String> digits, String shownUnit) {
    String text =
        value == null ? "n/a" : (atLeast ? ">= " : "") + digits.apply(value) + " " + shownUnit;
    return text.stripTrailing() + Mark.suffix(marks);
  }

  /** This figure with additional marks. */
  public CitedFigure withMarks(Collection<Mark> more) {
    return new CitedFigure(
        id,
        value,
        low,
        high,
        atLeast,
        forks,
        unit,
        note,
        Mark.union(marks, more),
        intervalKind,
        likeControl);
  }

  /** A copy with {@code likeControl} set to the given value. */
  public CitedFigure withLikeControl(boolean isLike) {
    return new CitedFigure(
        id, value, low, high, atLeast, forks, unit, note, marks, intervalKind, isLike);
  }

  /**
   * The figure's interval with three significant digits, such as {@code range 1 to 2}, or {@code
   * none}.
   */
  public String shortInterval() {
    return ends(CitedFigure::threeDigits).map(intervalKind::brief).orElse("none");
  }

  /**
   * The figure's interval for quoting, such as {@code 95% CI 1.2 to 1.4}, or {@code no interval}.
   */
  public String labelledInterval() {
    return ends(CitedFigure::threeDigits).map(intervalKind::full).orElse("no interval");
  }

  private Optional<String> ends(DoubleFunction<String> digits) {
    return low == null || high == null
        ? Optional.empty()
        : Optional.of(digits.apply(low) + " to " + digits.apply(high));
  }

  /** A copy for quoting, with large times and rates rounded to three digits. Counts stay exact. */
  CitedFigure rounded() {
    RoundingMode mode = atLeast ? RoundingMode.FLOOR : RoundingMode.HALF_UP;
    return new CitedFigure(
        id,
        round(value, mode),
        round(low, mode),
        round(high, mode),
        atLeast,
        forks,
        unit,
        note,
        marks,
        intervalKind,
        likeControl);
  }

  private @Nullable Double round(@Nullable Double number, RoundingMode mode) {
    if (number == null || Math.abs(number) < 1000 || isCount()) {
      return number;
    }
    return BigDecimal.valueOf(number).round(new MathContext(3, mode)).doubleValue();
  }

  /** Whether the figure is a count, as opposed to a time, a rate or a ratio. */
  boolean isCount() {
    return !unit.matches("[num]?s|x|.+/.+");
  }

  /**
   * Formats with three significant digits and no exponent. The integer part keeps all its digits.
   */
  private static String threeDigits(double number) {
    if (number == Math.rint(number) || Math.abs(number) >= 100) {
      return BigDecimal.valueOf(number).setScale(0, RoundingMode.HALF_UP).toPlainString();
    }
    // Round to 16 digits first. The double nearest to a tie such as 0.6595 may lie just below it,
    // and would otherwise be rounded down.
    BigDecimal decimal = new BigDecimal(number, MathContext.DECIMAL64);
    return decimal.round(new MathContext(3, RoundingMode.HALF_UP)).toPlainString();
  }

  /** The figure's interval at full precision, such as {@code 1.2 to 1.4}, or {@code none}. */
  public String intervalText() {
    return ends(CitedFigure::plain).map(intervalKind::brief).orElse("none");
  }

  /** Formats a number without an exponent, and with a decimal point in every locale. */
  static String plain(double value) {
    return new BigDecimal(Double.toString(value)).stripTrailingZeros().toPlainString();
  }

  /** Returns the figure as a JSON object. */
  public ObjectNode json() {
    ObjectNode node = Json.object();
    node.put("id", id.toString());
    put(node, "value", value);
    put(node, "low", low);
    put(node, "high", high);
    node.put("atLeast", atLeast);
    node.put("forks", forks);
    node.put("unit", unit);
    node.put("note", note);
    if (!marks.isEmpty()) {
      ArrayNode names = node.putArray("marks");
      marks.forEach(mark -> names.add(mark.name()));
    }
    if (intervalKind != IntervalKind.CONFIDENCE) {
      node.put("intervalKind", intervalKind.name());
    }
    if (likeControl) {
      node.put("likeControl", true);
    }
    return node;
  }

  private static void put(ObjectNode node, String name, @Nullable Double number) {
    if (number == null) {
      node.putNull(name);
    } else if (number == Math.rint(number) && Math.abs(number) < EXACT_MAX) {
      node.put(name, number.longValue());
    } else {
      node.put(name, number);
    }
  }
}
