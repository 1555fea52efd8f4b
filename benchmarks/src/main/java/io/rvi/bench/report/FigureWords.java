package io.rvi.bench.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.util.Collection;
import java.util.List;

/**
 * How sentences and titles say measured figures, so that none says more than the run carries: with
 * the interval, or with the size of a sample that is too small for one. Ends of intervals are in
 * the unit of their figure.
 */
final class FigureWords {
  /** Marks that qualify every figure of a cell but are stored only on the cell. */
  private static final List<Mark> CELL_MARKS =
      List.of(
          Mark.LINKS_DELAYED,
          Mark.DEGRADED_PAIR,
          Mark.ONE_JVM,
          Mark.FAILED,
          Mark.PROMISE_BROKEN,
          Mark.PROMISE_BROKEN_BY_LOSSES);

  private FigureWords() {}

  /** Such as {@code 0.412 ms (0.401 to 0.423)}; the value alone where there is no interval. */
  static String of(CitedFigure figure) {
    return figure.shortText() + (hasInterval(figure) ? " (" + figure.shortInterval() + ")" : "");
  }

  static boolean hasInterval(CitedFigure figure) {
    return figure.low() != null && figure.high() != null;
  }

  /**
   * Whether a title may state a figure of a cell under load: with an interval, and no mark that
   * applies to it. Unlike a sentence, a title has no room for marks.
   */
  static boolean isCarried(CitedFigure figure, Row cell, boolean marksFigures) {
    return hasInterval(figure)
        && figure.marks().isEmpty()
        && cell.marks().stream().noneMatch(warning -> !marksFigures || isCellMark(warning));
  }

  private static boolean isCellMark(String warning) {
    return CELL_MARKS.stream().anyMatch(mark -> warning.startsWith(mark.label()));
  }

  /** The value; 0 where there is none. */
  static double value(CitedFigure figure) {
    Double value = figure.value();
    return value == null ? 0 : value;
  }

  /** The lower end of the interval; the value where there is none. */
  static double low(CitedFigure figure) {
    Double low = figure.low();
    return low == null ? value(figure) : low;
  }

  /** The upper end of the interval; the value where there is none. */
  static double high(CitedFigure figure) {
    Double high = figure.high();
    return high == null ? value(figure) : high;
  }

  /**
   * How many fresh runs are behind figures, such as {@code 1 cluster} or {@code 2 to 3 clusters}.
   */
  static String sample(Collection<CitedFigure> figures, String noun) {
    int least = figures.stream().mapToInt(CitedFigure::forks).min().orElse(0);
    int most = figures.stream().mapToInt(CitedFigure::forks).max().orElse(0);
    return (least == most ? "" : least + " to ") + most + " " + noun + (most == 1 ? "" : "s");
  }
}
