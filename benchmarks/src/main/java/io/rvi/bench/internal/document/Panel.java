package io.rvi.bench.internal.document;

import io.rvi.bench.internal.document.Plot.Point;
import io.rvi.bench.result.CitedFigure;
import java.awt.Shape;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** One pair of axes with its curves. It places labels so that they cover no line or other label. */
final class Panel {
  /** Keeps the outermost points, and their labels, away from the edges. */
  private static final int INSET = 24;

  private static final int VALUED_CURVES_MAX = 3;

  /** Keeps a wrapped name from reading on into the next one. */
  private static final int NAME_GAP = 8;

  /** Where a value may stand, in order of preference: label widths across, pixels down. */
  private static final double[][] PLACES = {
    {0, -13},
    {-0.3, -13},
    {0, 14},
    {0.3, 14},
    {-0.55, -12},
    {0.55, 13},
    {-0.3, 14},
    {0.3, -13},
    {0, -20},
    {0, 21}
  };

  private final Canvas canvas;
  private final Rectangle2D box;
  private final Scale across;
  private final Scale up;
  private final List<Shape> taken = new ArrayList<>();

  Panel(Canvas canvas, Rectangle2D box, Scale across, Scale up) {
    this.canvas = canvas;
    this.box = box;
    this.across = across;
    this.up = up;
  }

  void axes(String title) {
    Shapes grid = canvas.shapes("line");
    Shapes text = canvas.shapes("soft");
    for (Scale.Tick tick : up.ticks()) {
      grid.rule(box.getMinX(), y(tick.value()), box.getMaxX(), y(tick.value()));
      text.text(Font.SMALL, box.getMinX() - 5, y(tick.value()), "end", tick.label());
    }
    double free = 0;
    for (Scale.Tick tick : across.ticks()) {
      double x = x(tick.value());
      double half = Font.SMALL.width(tick.label()) / 2;
      text.rule(x, box.getMaxY(), x, box.getMaxY() + 4);
      if (x - half > free) {
        text.text(Font.SMALL, x, box.getMaxY() + 14, "middle", tick.label());
        free = x + half + 3;
      }
    }
    text.rule(box.getMinX(), box.getMaxY(), box.getMaxX(), box.getMaxY());
    text.text(Font.PLAIN, box.getCenterX(), box.getMaxY() + 30, "middle", title);
  }

  void limit(CitedFigure figure) {
    double y = y(Objects.requireNonNull(figure.value()));
    Line2D line = new Line2D.Double(box.getMinX(), y, box.getMaxX(), y);
    Shapes shapes = canvas.shapes("soft");
    shapes.line(line, 2);
    taken.add(line);
    String text = "limit " + figure.shortText();
    place(shapes, box.getMinX() + Font.SMALL.width(text) / 2, y + 3, text);
  }

  void curves(List<LinePlot.Curve> curves, double nameWidth) {
    List<Runnable> values = new ArrayList<>();
    for (LinePlot.Curve curve : curves) {
      // Counts often coincide, so their curves stand slightly apart.
      double shift =
          up.isLog()
              ? 0
              : (curves.indexOf(curve) - (curves.size() - 1) / 2.0)
                  * Math.min(5, 20.0 / curves.size());
      join(curve, shift);
      for (Point point : curve.points()) {
        Shapes mark = point(curve, point, x(point.x()) + shift);
        values.add(() -> place(mark, x(point.x()), y(point.y()), Plot.label(point.figure())));
      }
    }
    if (nameWidth > 0) {
      names(curves, nameWidth);
    }
    // Counts can be read off the grid.
    if (up.isLog() && curves.size() <= VALUED_CURVES_MAX) {
      values.forEach(Runnable::run);
    }
  }

  private void join(LinePlot.Curve curve, double shift) {
    Shapes shapes = canvas.series(curve.series());
    for (int i = 1; i < curve.points().size(); i++) {
      Point from = curve.points().get(i - 1);
      Point to = curve.points().get(i);
      Line2D line =
          new Line2D.Double(x(from.x()) + shift, y(from.y()), x(to.x()) + shift, y(to.y()));
      shapes.line(line, curve.variant());
      taken.add(line);
    }
  }

  private Shapes point(LinePlot.Curve curve, Point point, double x) {
    CitedFigure figure = point.figure();
    Shapes mark = canvas.mark(curve.series(), figure, curve.panel() + ", " + curve.name());
    if (figure.low() != null && figure.high() != null) {
      mark.whisker(x, y(figure.low()), x, y(figure.high()), true);
      taken.add(
          new Rectangle2D.Double(
              x - 5, y(figure.high()) - 1, 10, y(figure.low()) - y(figure.high()) + 2));
    }
    mark.point(x, y(point.y()), Plot.isQualified(figure));
    taken.add(new Rectangle2D.Double(x - 4, y(point.y()) - 4, 8, 8));
    return mark;
  }

  /** Names each curve beside the panel, level with its end unless another name is in the way. */
  private void names(List<LinePlot.Curve> curves, double width) {
    List<LinePlot.Curve> rest = new ArrayList<>(curves);
    rest.sort(Comparator.comparingDouble(this::end));
    int line = Font.PLAIN.height();
    int needed =
        rest.stream().mapToInt(one -> Font.PLAIN.wrap(one.name(), width).size() * line).sum()
            + (rest.size() - 1) * NAME_GAP;
    double free = 0;
    for (LinePlot.Curve curve : rest) {
      List<String> lines = Font.PLAIN.wrap(curve.name(), width);
      int height = lines.size() * line;
      double top = Math.max(free, Math.min(end(curve) - height / 2.0, box.getMaxY() + 6 - needed));
      canvas.series(curve.series()).lines(Font.PLAIN, box.getMaxX() + 3, top, "start", lines);
      taken.add(new Rectangle2D.Double(box.getMaxX() + 3, top, width, height));
      free = top + height + NAME_GAP;
      needed -= height + NAME_GAP;
    }
  }

  private double end(LinePlot.Curve curve) {
    return y(curve.points().get(curve.points().size() - 1).y());
  }

  /** Writes a text near a point, or omits it if there is no room. */
  private void place(Shapes shapes, double x, double y, String text) {
    double width = Font.SMALL.width(text) + 2;
    for (double[] place : PLACES) {
      Rectangle2D area =
          new Rectangle2D.Double(x + (place[0] - 0.5) * width, y + place[1] - 6, width, 12);
      boolean isInside =
          area.getMinX() > box.getMinX() - 2
              && area.getMaxX() < box.getMaxX() + 8
              && area.getMinY() > box.getMinY() - 12
              && area.getMaxY() < box.getMaxY();
      if (isInside && taken.stream().noneMatch(shape -> shape.intersects(area))) {
        shapes.text(Font.SMALL, area.getCenterX(), area.getCenterY(), "middle", text);
        taken.add(area);
        return;
      }
    }
  }

  private double x(double value) {
    return box.getMinX() + INSET + across.at(value) * (box.getWidth() - 2 * INSET);
  }

  private double y(double value) {
    return box.getMaxY() - up.at(value) * box.getHeight();
  }
}
