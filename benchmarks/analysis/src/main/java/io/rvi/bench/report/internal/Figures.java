package io.rvi.bench.report.internal;

import io.rvi.bench.experiment.Figure;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.stats.Mark;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Makes citable figures, and puts figures and sample sizes into words. */
public final class Figures {
  private Figures() {}

  /** A figure under the id {@code experiment/cell/metric}. */
  public static CitedFigure cite(String id, Figure figure) {
    FigureId parsed = FigureId.parse(id);
    if (figure.value() == null) {
      String reason = figure.remark().isBlank() ? "not measured" : figure.remark();
      return CitedFigure.missing(parsed, figure.unit(), reason).withMarks(figure.marks());
    }
    return new CitedFigure(
        parsed,
        figure.value(),
        figure.low(),
        figure.high(),
        figure.atLeast(),
        figure.forks(),
        figure.unit(),
        figure.remark(),
        figure.marks());
  }

  /** Such as {@code 0.412 ms (0.401 to 0.423)}; the value alone if there is no interval. */
  public static String withInterval(CitedFigure figure) {
    return figure.shortText() + (hasInterval(figure) ? " (" + figure.shortInterval() + ")" : "");
  }

  /** Whether it has a confidence interval. */
  public static boolean hasInterval(CitedFigure figure) {
    return figure.low() != null && figure.high() != null;
  }

  /** The value; 0 where there is none. */
  public static double value(CitedFigure figure) {
    Double value = figure.value();
    return value == null ? 0 : value;
  }

  /** The lower end of the interval; the value where there is none. */
  public static double low(CitedFigure figure) {
    Double low = figure.low();
    return low == null ? value(figure) : low;
  }

  /** The upper end of the interval; the value where there is none. */
  public static double high(CitedFigure figure) {
    Double high = figure.high();
    return high == null ? value(figure) : high;
  }

  /**
   * How many fresh runs are behind figures, such as {@code 1 cluster} or {@code 2 to 3 clusters}.
   */
  public static String sample(Collection<CitedFigure> figures, String noun) {
    int least = figures.stream().mapToInt(CitedFigure::forks).min().orElse(0);
    int most = figures.stream().mapToInt(CitedFigure::forks).max().orElse(0);
    return (least == most ? "" : least + " to ") + most + " " + noun + (most == 1 ? "" : "s");
  }

  /** Such as {@code 1 crash} or {@code 2 crashes}. */
  public static String count(int count, String one, String several) {
    return count + " " + (count == 1 ? one : several);
  }

  /** Such as {@code 8 (2 void)}. */
  public static String trials(int trials, int voids) {
    return trials + (voids > 0 ? " (" + voids + " void)" : "");
  }

  /** A note on one cluster of a cell, numbered from 1; none without a reason. */
  public static List<String> note(String cell, int fork, String what, @Nullable String reason) {
    return reason == null
        ? List.of()
        : List.of(cell + ", cluster " + (fork + 1) + ": " + what + ": " + reason);
  }

  /** The labels of marks. */
  public static String markNames(List<Mark> marks) {
    return marks.stream().map(Mark::label).collect(Collectors.joining(", "));
  }

  /** A number without an exponent or trailing zeros. */
  public static String plain(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  /** A quantile as a percentile, such as {@code 99.9}. */
  public static String percent(double quantile) {
    return plain(Math.round(quantile * 10_000) / 100.0);
  }

  /** Nanoseconds as milliseconds; null stays null. */
  public static @Nullable Double ms(@Nullable Long ns) {
    return ns == null ? null : (Double) (ns / 1e6);
  }
}
