package io.rvi.bench.render;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.render.Plot.Point;
import io.rvi.bench.stats.Mark;
import java.awt.Shape;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * One pair of axes with its curves. A value label is placed nearer to its own curve than to any
 * other.
 */
final class Panel {
  /** The margin in pixels that keeps the outermost points and their labels away from the edges. */
  private static final int INSET = 24;

  /** A label must be this many pixels closer to its own curve than to any other curve. */
  private static final int CLEARANCE = 4;

  /**
   * Candidate label offsets in order of preference: x in label widths, y in pixels, and a further x
   * in pixels, which takes even a narrow label past the point's whisker.
   */
  private static final double[][] PLACES = {
    {0, -13, 0},
    {-0.3, -13, 0},
    {0, 14, 0},
    {0.3, 14, 0},
    {-0.55, -12, 0},
    {0.55, 13, 0},
    {-0.3, 14, 0},
    {0.3, -13, 0},
    {0.75, 0, 0},
    {-0.75, 0, 0},
    {0.5, 0, 6},
    {-0.5, 0, -6},
    {0.5, 10, 6},
    {-0.5, -10, -6},
    {0, 22, 0}
  };

  private final Canvas canvas;
  private final Rectangle2D box;
  private final Scale across;
  private final Scale up;
  private final List<Shape> taken = new ArrayList<>();
  private final List<Rectangle2D> whiskers = new ArrayList<>();
  private final List<Rectangle2D> texts = new ArrayList<>();
  private final Map<LinePlot.Curve, List<Line2D>> segments = new LinkedHashMap<>();

  /** The label of a point. */
  private record Label(LinePlot.Curve curve, CitedFigure figure, Shapes mark, double x, double y) {}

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

  void curves(List<LinePlot.Curve> curves) {
    List<Label> labels = new ArrayList<>();
    for (LinePlot.Curve curve : curves) {
      // Values on a linear scale often coincide, so their curves are shifted slightly apart.
      double shift = up.isLog() ? 0 : 5 * (curves.indexOf(curve) - (curves.size() - 1) / 2.0);
      join(curve, shift);
      for (Point point : curve.points()) {
        double x = x(point.x()) + shift;
        labels.add(new Label(curve, point.figure(), point(curve, point, x), x, y(point.y())));
      }
    }

    // Place the labels of figures that have marks (warnings) first, because those marks must be
    // visible.
    labels.sort(Comparator.comparing(label -> label.figure().marks().isEmpty()));
    labels.forEach(this::place);
  }

  private void join(LinePlot.Curve curve, double shift) {
    Shapes shapes = canvas.series(curve.series());
    shapes.group().addClass("curve");
    List<Line2D> own = segments.computeIfAbsent(curve, absent -> new ArrayList<>());
    for (int i = 0; i < curve.points().size(); i++) {
      Point from = curve.points().get(Math.max(0, i - 1));
      Point to = curve.points().get(i);
      own.add(new Line2D.Double(x(from.x()) + shift, y(from.y()), x(to.x()) + shift, y(to.y())));
    }
    own.stream().skip(1).forEach(line -> shapes.line(line, curve.variant()));
    taken.addAll(own);
  }

  private Shapes point(LinePlot.Curve curve, Point point, double x) {
    CitedFigure figure = point.figure();
    Shapes mark = canvas.mark(curve.series(), figure, curve.panel() + ", " + curve.name());
    if (figure.low() != null && figure.high() != null) {
      mark.whisker(x, y(figure.low()), x, y(figure.high()), true, figure.intervalKind());
      whiskers.add(
          new Rectangle2D.Double(
              x - 5, y(figure.high()) - 1, 10, y(figure.low()) - y(figure.high()) + 2));
    }
    mark.point(x, y(point.y()), Plot.isQualified(figure));
    taken.add(new Rectangle2D.Double(x - 4, y(point.y()) - 4, 8, 8));
    return mark;
  }

  /** Writes a point's value if there is room. The letters of its marks are always written. */
  private void place(Label label) {
    String value = Plot.label(label.figure());
    String letters = Mark.letters(label.figure().marks()).strip();
    Predicate<Rectangle2D> isFree = area -> texts.stream().noneMatch(area::intersects);
    Predicate<Rectangle2D> isLegible =
        isFree.and(area -> whiskers.stream().noneMatch(area::intersects));
    Predicate<Rectangle2D> isOwn = area -> isNearest(label.curve(), area);
    Predicate<Rectangle2D> isClear =
        isLegible.and(area -> taken.stream().noneMatch(shape -> shape.intersects(area))).and(isOwn);

    if (!tryPlaces(label, value, isClear) && !letters.isEmpty()) {
      for (Predicate<Rectangle2D> accepts :
          List.of(isClear, isLegible.and(isOwn), isLegible, isFree, area -> true)) {
        if (tryPlaces(label, letters, accepts)) {
          return;
        }
      }
    }
  }

  private boolean tryPlaces(Label label, String text, Predicate<Rectangle2D> accepts) {
    double width = Font.SMALL.width(text) + 2;
    for (double[] place : PLACES) {
      double left = label.x() + (place[0] - 0.5) * width + place[2];
      Rectangle2D area =
          new Rectangle2D.Double(
              Math.max(box.getMinX(), Math.min(left, box.getMaxX() + 8 - width)),
              label.y() + place[1] - 6,
              width,
              12);
      if (area.getMaxY() < box.getMaxY() && accepts.test(area)) {
        write(label.mark(), area, text);
        return true;
      }
    }
    return false;
  }

  private boolean isNearest(LinePlot.Curve own, Rectangle2D area) {
    double limit = distance(own, area) + CLEARANCE;
    return segments.keySet().stream()
        .allMatch(curve -> curve.equals(own) || distance(curve, area) > limit);
  }

  private double distance(LinePlot.Curve curve, Rectangle2D area) {
    return segments.getOrDefault(curve, List.of()).stream()
        .mapToDouble(line -> line.ptSegDist(area.getCenterX(), area.getCenterY()))
        .min()
        .orElseThrow();
  }

  private void write(Shapes shapes, Rectangle2D area, String text) {
    shapes.text(Font.SMALL, area.getCenterX(), area.getCenterY(), "middle", text);
    texts.add(area);
  }

  private double x(double value) {
    return box.getMinX() + INSET + across.at(value) * (box.getWidth() - 2 * INSET);
  }

  private double y(double value) {
    return box.getMaxY() - up.at(value) * box.getHeight();
  }
}
