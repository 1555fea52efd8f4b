package io.rvi.bench.internal.document;

import io.rvi.bench.result.CitedFigure;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Labelled curves in one or two panels that share both scales. */
public final class LinePlot extends Plot {
  private static final int PANEL_HEIGHT = 230;
  private static final int ABOVE = 36;
  private static final int BELOW = 46;
  private static final int TICK_WIDTH = 34;
  private static final int NAME_WIDTH_MAX = 88;
  private static final int NAMED_CURVES_MAX = 4;

  private final Axis across;
  private final Axis up;
  private final List<Curve> curves = new ArrayList<>();
  private final Map<String, CitedFigure> limits = new LinkedHashMap<>();

  /** An axis. The title of the vertical one is its unit. A linear vertical axis shows counts. */
  public record Axis(String title, boolean isLog) {}

  /** Curves of one series share its colour and differ in their dashes, by variant. */
  record Curve(String panel, String series, String name, int variant, List<Point> points) {}

  /** An empty plot. Panels appear in the order in which they are first named. */
  public LinePlot(List<String> series, Axis across, Axis up) {
    super(series);
    this.across = across;
    this.up = up;
  }

  /** Adds a curve, unless it has no points. */
  public void curve(String panel, String owner, String name, List<Point> points) {
    Stream<String> siblings =
        curves.stream().filter(one -> one.series().equals(owner)).map(Curve::name);
    int variant = Stream.concat(siblings, Stream.of(name)).distinct().toList().indexOf(name);
    if (!points.isEmpty()) {
      curves.add(new Curve(panel, owner, name, variant, points));
    }
  }

  /** Adds a labelled horizontal line to a panel. */
  public void limit(String panel, CitedFigure figure) {
    limits.put(panel, figure);
  }

  private Stream<Point> points() {
    return curves.stream().flatMap(curve -> curve.points().stream());
  }

  @Override
  public List<CitedFigure> figures() {
    return Stream.concat(points().map(Point::figure), limits.values().stream()).distinct().toList();
  }

  /** Whether all points have one x value. They are then drawn as bars. */
  public boolean hasOnePosition() {
    return points().map(Point::x).distinct().count() < 2;
  }

  @Override
  void draw(Canvas canvas) {
    if (hasOnePosition()) {
      bars().draw(canvas);
      return;
    }
    double nameWidth = nameWidth();
    if (nameWidth == 0) {
      legend(canvas);
    }
    List<Double> values = figures().stream().flatMap(Plot::extent).toList();
    Scale y = up.isLog() ? Scale.log(values) : Scale.linear(Collections.max(values), true, 6);
    Scale x =
        Scale.of(points().map(one -> new Scale.Tick(one.x(), one.name())).toList(), across.isLog());
    List<String> panels = curves.stream().map(Curve::panel).distinct().toList();
    int columns = canvas.isNarrow() ? 1 : panels.size();
    double step = (canvas.width - 2.0 * Canvas.MARGIN) / columns;
    int top = 0;
    for (String title : panels) {
      int column = panels.indexOf(title) % columns;
      top = column == 0 ? canvas.grow(ABOVE + PANEL_HEIGHT + BELOW) + ABOVE : top;
      double left = Canvas.MARGIN + column * step;
      String unit = up.isLog() ? " (" + up.title() + ", log scale)" : "";
      canvas.shapes("ink").text(Font.STRONG, left, top - 20, "start", title + unit);
      Rectangle2D box =
          new Rectangle2D.Double(
              left + TICK_WIDTH, top, step - TICK_WIDTH - nameWidth - 8, PANEL_HEIGHT);
      Panel panel = new Panel(canvas, box, x, y);
      panel.axes(across.title());
      Optional.ofNullable(limits.get(title)).ifPresent(panel::limit);
      panel.curves(curves.stream().filter(one -> one.panel().equals(title)).toList(), nameWidth);
    }
  }

  private BarPlot bars() {
    BarPlot bars = new BarPlot(series, up.title());
    for (Curve curve : curves) {
      Point point = curve.points().get(0);
      bars.add(curve.panel(), curve.series(), curve.name(), point.figure());
    }
    return bars;
  }

  /** The room for names at the ends of the curves; 0 if they need a legend instead. */
  private double nameWidth() {
    List<String> names = curves.stream().map(Curve::name).distinct().toList();
    boolean fits =
        names.size() <= NAMED_CURVES_MAX
            && names.stream()
                .flatMap(name -> Stream.of(name.split(" ", -1)))
                .allMatch(word -> Font.PLAIN.width(word) <= NAME_WIDTH_MAX);
    double widest = names.stream().mapToDouble(Font.PLAIN::width).max().orElse(0);
    return fits ? Math.min(widest, NAME_WIDTH_MAX) : 0;
  }

  private void legend(Canvas canvas) {
    Set<String> named = new HashSet<>();
    double x = canvas.width;
    double y = 0;
    for (Curve curve : curves) {
      if (named.add(curve.name())) {
        double width = 46 + Font.PLAIN.width(curve.name());
        if (x + width > canvas.width) {
          x = Canvas.MARGIN;
          y = canvas.grow(16) + 11;
        }
        Shapes key = canvas.series(curve.series());
        key.line(new Line2D.Double(x, y, x + 28, y), curve.variant());
        key.point(x + 14, y, false);
        key.text(Font.PLAIN, x + 33, y, "start", curve.name());
        x += width;
      }
    }
  }
}
