package io.rvi.bench.render;

import io.rvi.bench.bundle.FigureFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The data of a chart, which can be laid out at any width. */
public abstract sealed class Plot permits LinePlot, BarPlot, TimePlot {
  final List<String> series;

  /**
   * The names of the series in colour order. Up to six series get a distinct colour and symbol,
   * chosen by their position in this list.
   */
  List<String> palette;

  Plot(List<String> series) {
    this.series = List.copyOf(series);
    this.palette = this.series;
  }

  /**
   * Assigns colours in the given order instead of the order of the series. An empty name skips a
   * colour.
   */
  public void colourAs(List<String> order) {
    palette = List.copyOf(order);
  }

  /** A figure at a position, with the label of that position on the axis. */
  public record Point(double x, String name, CitedFigure figure) {
    double y() {
      return Objects.requireNonNull(figure.value());
    }
  }

  /** Every figure shown. */
  public abstract List<CitedFigure> figures();

  /** The figures that have a point or bar of their own. */
  public Stream<CitedFigure> drawn() {
    return figures().stream();
  }

  /** The plotted data as CSV. */
  String csv() {
    return FigureFiles.csv(figures());
  }

  abstract void draw(Canvas canvas);

  /** Whether a figure is a lower bound or has marks (warnings). Such a figure is drawn hollow. */
  static boolean isQualified(CitedFigure figure) {
    return figure.atLeast() || !figure.marks().isEmpty();
  }

  /** A value without its unit, followed by the letters of its marks. */
  public static String label(CitedFigure figure) {
    String value =
        LargeRate.of(figure)
            .map(rate -> (figure.atLeast() ? "≥ " : "") + Scale.Tick.of(rate).label())
            .orElse(figure.bareText().replace(Mark.suffix(figure.marks()), ""));
    return value.replace(">=", "≥") + Mark.letters(figure.marks());
  }

  /** The value and the ends of its interval, all of which an axis must cover. */
  static Stream<Double> extent(CitedFigure figure) {
    return Stream.of(figure.value(), figure.low(), figure.high()).filter(Objects::nonNull);
  }
}
