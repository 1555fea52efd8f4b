package io.rvi.bench.analysis;

import io.rvi.api.Flush;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.MeasuredDesign;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.stats.Mark;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates citable figures, and formats figures and sample sizes as text. */
public final class Figures {
  private Figures() {}

  /** Converts a figure to a citable figure. The id has the form {@code experiment/cell/metric}. */
  public static CitedFigure cite(String id, Figure figure) {
    FigureId parsed = FigureId.parse(id);
    if (figure.value() == null) {
      String reason = figure.remark().isBlank() ? "not measured" : figure.remark();
      return CitedFigure.missing(parsed, figure.unit(), reason).withMarks(figure.marks());
    }
    return new CitedFigure(parsed, figure);
  }

  /**
   * Formats a figure with its interval, such as {@code 0.412 ms (0.401 to 0.423)}, or the value
   * alone if there is no interval.
   */
  public static String withInterval(CitedFigure figure) {
    if (!hasInterval(figure)) {
      return figure.shortText();
    }
    return figure.likeControl()
        ? "none (" + figure.withLikeControl(false).shortText() + "; " + figure.shortInterval() + ")"
        : figure.shortText() + " (" + figure.shortInterval() + ")";
  }

  /** Explains the whiskers in a chart of these figures. Plots draw a range as a dashed whisker. */
  public static String whiskers(List<CitedFigure> figures) {
    Set<IntervalKind> kinds = intervalKinds(figures);
    boolean hasRanges = kinds.remove(IntervalKind.RANGE);
    String ranges = "dashed whiskers are ranges (minimum to maximum)";
    if (kinds.isEmpty()) {
      return hasRanges ? ranges : "no intervals";
    }
    String limit = "";
    if (kinds.contains(IntervalKind.TOO_NARROW)) {
      limit = ", but some are too narrow";
    } else if (kinds.contains(IntervalKind.MEASURED_CLUSTERS)) {
      limit = ", which below five clusters cover only those measured";
    }
    return (hasRanges ? ranges + ", and solid ones" : "whiskers")
        + " are 95% confidence intervals"
        + limit;
  }

  /**
   * Returns legend entries for the intervals in a table that are not plain 95% confidence
   * intervals.
   */
  public static List<String> intervalLegend(List<CitedFigure> figures) {
    return intervalKinds(figures).stream()
        .map(Figures::legend)
        .filter(text -> !text.isEmpty())
        .toList();
  }

  private static String legend(IntervalKind kind) {
    return switch (kind) {
      case CONFIDENCE -> "";
      case MEASURED_CLUSTERS ->
          "A 95% confidence interval from trials on fewer than five clusters covers only the clusters measured.";
      case TOO_NARROW ->
          "too narrow: the interval is narrower than Student's, so its confidence is below 95%.";
      case RANGE -> "range: the smallest and the largest observation.";
    };
  }

  private static Set<IntervalKind> intervalKinds(List<CitedFigure> figures) {
    return figures.stream()
        .filter(Figures::hasInterval)
        .map(CitedFigure::intervalKind)
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(IntervalKind.class)));
  }

  /** Whether a figure has an interval of any kind. */
  public static boolean hasInterval(CitedFigure figure) {
    return figure.low() != null && figure.high() != null;
  }

  /** Returns the figure's value, or 0 if it has none. */
  public static double value(CitedFigure figure) {
    Double value = figure.value();
    return value == null ? 0 : value;
  }

  /** The lower end of the interval, or the value if there is no interval. */
  public static double low(CitedFigure figure) {
    Double low = figure.low();
    return low == null ? value(figure) : low;
  }

  /** The upper end of the interval, or the value if there is no interval. */
  public static double high(CitedFigure figure) {
    Double high = figure.high();
    return high == null ? value(figure) : high;
  }

  /** The sample sizes of some figures, such as {@code 1 cluster} or {@code 2 to 3 clusters}. */
  public static String sample(Collection<CitedFigure> figures, String noun) {
    int least = figures.stream().mapToInt(CitedFigure::forks).min().orElse(0);
    int most = figures.stream().mapToInt(CitedFigure::forks).max().orElse(0);
    return (least == most ? "" : least + " to ") + most + " " + noun + (most == 1 ? "" : "s");
  }

  /** Formats a count with its noun, such as {@code 1 crash} or {@code 2 crashes}. */
  public static String count(int count, String one, String several) {
    return count + " " + (count == 1 ? one : several);
  }

  /** Formats the numbers of trials and void trials, such as {@code 8 (2 void)}. */
  public static String trials(int trials, int voids) {
    return trials + (voids > 0 ? " (" + voids + " void)" : "");
  }

  /**
   * Returns a note about one cluster of a cell, or no note if {@code reason} is null. The note
   * numbers clusters from 1.
   */
  public static List<String> note(String cell, int fork, String what, @Nullable String reason) {
    return reason == null
        ? List.of()
        : List.of(cell + ", cluster " + (fork + 1) + ": " + what + ": " + reason);
  }

  /** Joins the labels of the marks with commas. */
  public static String markNames(List<Mark> marks) {
    return marks.stream().map(Mark::label).collect(Collectors.joining(", "));
  }

  /** Formats a quantile as a percentile, such as {@code 99.9}. */
  public static String percent(double quantile) {
    return Digits.plain(Math.round(quantile * 10_000) / 100.0);
  }

  /** Converts nanoseconds to milliseconds. Returns null for null. */
  public static @Nullable Double ms(@Nullable Long ns) {
    return ns == null ? null : (Double) (ns / 1e6);
  }

  /** Describes a flush class, such as {@code with fsync}. */
  public static String flush(Flush flush) {
    return MeasuredDesign.words(flush);
  }

  /**
   * Describes a value of {@code fsyncDelay}; empty if fsync was not delayed, or if an older bundle
   * lacks the setting.
   */
  public static String simulatedDisk(String delay, Rules rules) {
    String meaning = rules.chargesFlushes() ? "flushes take " : "fsync delayed by ";
    return !delay.isEmpty() && FsyncDelay.delays(delay)
        ? "simulated disk (" + meaning + delay + ")"
        : "";
  }
}
