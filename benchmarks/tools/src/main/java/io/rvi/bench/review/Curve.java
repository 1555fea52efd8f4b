package io.rvi.bench.review;

import io.rvi.api.Flush;
import io.rvi.bench.render.LinePlot;
import io.rvi.bench.render.Plot;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One line of a chart, with the readings that its points cite.
 *
 * @param line the line style, where 0 is solid
 * @param readings the readings with their positions on the horizontal axis, in ascending order
 */
record Curve(
    String panel,
    String backend,
    String name,
    int line,
    List<Map.Entry<Integer, MeasuredFigure>> readings) {
  static final int SOLID = 0;
  static final int DASHED = 1;
  static final int DOTTED = 2;

  /** Returns the line style of a flush class, which is the same in every chart. */
  static int line(Flush flush) {
    return switch (flush) {
      case GROUP -> SOLID;
      case NONE -> DASHED;
      case EACH -> DOTTED;
    };
  }

  static Stream<MeasuredFigure> readings(List<Curve> curves) {
    return curves.stream().flatMap(curve -> curve.readings.stream()).map(Map.Entry::getValue);
  }

  /** A plot of times against a horizontal axis. */
  static LinePlot plot(List<Curve> curves, LinePlot.Axis across) {
    LinePlot plot =
        new LinePlot(
            curves.stream().map(Curve::backend).distinct().toList(),
            across,
            new LinePlot.Axis("ms", true));
    for (Curve curve : curves) {
      plot.curve(
          curve.panel,
          curve.backend,
          curve.name,
          curve.line,
          curve.readings.stream().map(Curve::point).toList());
    }
    return plot;
  }

  private static Plot.Point point(Map.Entry<Integer, MeasuredFigure> at) {
    MeasuredFigure reading = at.getValue();
    return new Plot.Point(
        at.getKey(),
        String.format(Locale.ROOT, "%,d", at.getKey()),
        reading.source().details().shown(reading.figure()));
  }
}
