package io.rvi.bench.figure;

import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.stats.Mark;
import java.util.Collection;
import java.util.List;
import java.util.function.DoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * One number of a run, with the id by which it is cited. A number that could not be measured is
 * null and has a reason; it is never a zero, a NaN or a missing row.
 *
 * @param likeControl whether the figure is a stall that is indistinguishable from the gap between
 *     writes without a fault
 */
public record CitedFigure(FigureId id, Figure figure, boolean likeControl) {
  /** Checks that a missing value has a reason. */
  public CitedFigure {
    if (figure.value() == null && figure.remark().isBlank()) {
      throw new IllegalArgumentException(id + " is missing without a reason");
    }
  }

  public CitedFigure(FigureId id, Figure figure) {
    this(id, figure, false);
  }

  /** A figure that was measured once and has no interval. */
  public static CitedFigure of(FigureId id, double value, String unit) {
    return new CitedFigure(id, Figure.of(value, unit, 1));
  }

  /** A figure that could not be measured. The reason must not be blank. */
  public static CitedFigure missing(FigureId id, String unit, String reason) {
    return new CitedFigure(id, Figure.missing(unit, reason));
  }

  public @Nullable Double value() {
    return figure.value();
  }

  public @Nullable Double low() {
    return figure.low();
  }

  public @Nullable Double high() {
    return figure.high();
  }

  public boolean atLeast() {
    return figure.atLeast();
  }

  public int forks() {
    return figure.forks();
  }

  public String unit() {
    return figure.unit();
  }

  public List<Mark> marks() {
    return figure.marks();
  }

  public IntervalKind intervalKind() {
    return figure.intervalKind();
  }

  /** The reason if there is no value, otherwise a caveat or an empty string. */
  public String note() {
    return figure.remark();
  }

  /** A copy that holds another form of the same number. */
  public CitedFigure with(Figure other) {
    return new CitedFigure(id, other, likeControl);
  }

  /** This figure with additional marks. */
  public CitedFigure withMarks(Collection<Mark> more) {
    return with(figure.withMarks(more));
  }

  public CitedFigure withLikeControl(boolean isLike) {
    return new CitedFigure(id, figure, isLike);
  }

  /** The value at full precision, such as {@code >= 10000 ms}; {@code n/a} if there is none. */
  public String text() {
    return format(Digits::plain, unit());
  }

  /**
   * The value with three significant digits, such as {@code >= 10000 ms} or {@code 1.23 ms}. A
   * stall that is indistinguishable from the gap without a fault is shown as {@code none (16.9
   * ms)}.
   */
  public String shortText() {
    return shortText(unit());
  }

  /** Like {@link #shortText()}, with the unit in words, such as {@code 1 disk loss}. */
  public String shortText(FigureUnit shown) {
    Double count = atLeast() ? null : value();
    return shortText(count == null ? shown.words() : shown.forCount(count));
  }

  /** Like {@link #shortText()}, with other words in place of the unit. */
  public String shortText(String shownUnit) {
    String text = format(Digits::three, shownUnit);
    return likeControl ? "none (" + text + ")" : text;
  }

  /** The value with three significant digits and no unit. */
  public String bareText() {
    return format(Digits::three, "");
  }

  private String format(DoubleFunction<String> digits, String shownUnit) {
    return figure.valueText(digits, " " + shownUnit).stripTrailing() + Mark.suffix(marks());
  }

  /** The interval at full precision, such as {@code 1.2 to 1.4}, or {@code none}. */
  public String intervalText() {
    return figure.ends(Digits::plain).map(intervalKind()::brief).orElse("none");
  }

  /** The interval with three significant digits, such as {@code range 1 to 2}, or {@code none}. */
  public String shortInterval() {
    return figure.ends(Digits::three).map(intervalKind()::brief).orElse("none");
  }

  /** The interval for quoting, such as {@code 95% CI 1.2 to 1.4}, or {@code no interval}. */
  public String labelledInterval() {
    return figure.ends(Digits::three).map(intervalKind()::full).orElse("no interval");
  }
}
