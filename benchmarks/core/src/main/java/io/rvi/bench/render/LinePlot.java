package io.rvi.bench.render;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.render.Plot.Point;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Curves in panels. Panels share their scales unless they have an axis of their own. Each panel has
 * a legend with a line sample for each curve.
 */
public final class LinePlot extends Plot {
  private static final int PANEL_HEIGHT = 190;
  private static final int TITLE_HEIGHT = 26;
  private static final int BELOW = 46;
  private static final int TICK_WIDTH = 34;
  private static final int SAMPLE_WIDTH = 34;

  /** The most curves in one panel. Further curves go into another panel with the same title. */
  private static final int CURVES_MAX = 3;

  private final Axis across;
  private final Axis up;
  private final Map<String, Axis> ownAxes = new HashMap<>();
  private final List<Curve> curves = new ArrayList<>();
  private int curvesMax = CURVES_MAX;

  /** An axis. The title of the vertical one is its unit, or empty for a count. */
  public record Axis(String title, boolean isLog) {}

  /**
   * One curve. Curves of the same series share a colour, and {@code variant} selects the dash
   * pattern that tells them apart.
   */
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
    curve(panel, owner, name, variant, points);
  }

  /** Adds a curve with the given line style, unless it has no points. Variant 0 is a solid line. */
  public void curve(String panel, String owner, String name, int variant, List<Point> points) {
    if (!points.isEmpty()) {
      curves.add(new Curve(panel, owner, name, variant, points));
    }
  }

  /** Gives a panel its own vertical axis instead of the plot's. */
  public void axis(String panel, Axis own) {
    ownAxes.put(panel, own);
  }

  /** Raises the number of curves that one panel may contain. */
  public void allowCurves(int count) {
    curvesMax = count;
  }

  private Axis axisOf(Curve curve) {
    return ownAxes.getOrDefault(curve.panel(), up);
  }

  private Scale scaleOf(Curve one) {
    Axis axis = axisOf(one);
    List<Double> values =
        curves.stream()
            .filter(
                curve ->
                    ownAxes.containsKey(one.panel())
                        ? curve.panel().equals(one.panel())
                        : !ownAxes.containsKey(curve.panel()))
            .flatMap(curve -> curve.points().stream())
            .flatMap(point -> Plot.extent(point.figure()))
            .toList();
    return axis.isLog()
        ? Scale.log(values)
        : Scale.linear(Collections.max(values), axis.title().isEmpty(), 6);
  }

  private List<List<Curve>> panels() {
    List<List<Curve>> panels = new ArrayList<>();
    for (String title : curves.stream().map(Curve::panel).distinct().toList()) {
      List<Curve> own = curves.stream().filter(one -> one.panel().equals(title)).toList();
      for (int from = 0; from < own.size(); from += curvesMax) {
        panels.add(own.subList(from, Math.min(own.size(), from + curvesMax)));
      }
    }
    return panels;
  }

  private Stream<Point> points() {
    return curves.stream().flatMap(curve -> curve.points().stream());
  }

  @Override
  public List<CitedFigure> figures() {
    return points().map(Point::figure).distinct().toList();
  }

  @Override
  void draw(Canvas canvas) {
    Scale x =
        Scale.of(points().map(one -> new Scale.Tick(one.x(), one.name())).toList(), across.isLog());
    List<List<Curve>> panels = panels();
    int columns = canvas.isNarrow() ? 1 : Math.min(2, panels.size());
    double step = (canvas.width - 2.0 * Canvas.MARGIN) / columns;
    for (int first = 0; first < panels.size(); first += columns) {
      List<List<Curve>> row = panels.subList(first, Math.min(panels.size(), first + columns));
      int start = canvas.grow(0);
      int keys = 0;
      for (int i = 0; i < row.size(); i++) {
        keys = Math.max(keys, head(canvas, row.get(i), Canvas.MARGIN + i * step, start, step - 8));
      }

      int top = canvas.grow(keys + 18 + PANEL_HEIGHT + BELOW) + keys + 18;
      for (int i = 0; i < row.size(); i++) {
        double left = Canvas.MARGIN + i * step + TICK_WIDTH;
        Panel panel =
            new Panel(
                canvas,
                new Rectangle2D.Double(left, top, step - TICK_WIDTH - 12, PANEL_HEIGHT),
                x,
                scaleOf(row.get(i).get(0)));
        panel.axes(across.title());

        panel.curves(row.get(i));
      }
    }
  }

  /** Draws a panel's title and a line sample for each curve, and returns their height. */
  private int head(Canvas canvas, List<Curve> panel, double left, int top, double width) {
    Axis axis = axisOf(panel.get(0));
    String unit =
        axis.title().isEmpty() ? "" : " (" + axis.title() + (axis.isLog() ? ", log scale)" : ")");
    List<String> title = Font.STRONG.wrap(panel.get(0).panel() + unit, width);
    canvas.shapes("ink").lines(Font.STRONG, left, top + 8, "start", title);

    int height = TITLE_HEIGHT + (title.size() - 1) * Font.STRONG.height();
    for (Curve curve : panel) {
      List<String> name = Font.PLAIN.wrap(curve.name(), width - SAMPLE_WIDTH);
      double y = top + height + Font.PLAIN.height() / 2.0;
      Shapes key = canvas.series(curve.series());
      key.group().addClass("key");
      key.line(new Line2D.Double(left, y, left + SAMPLE_WIDTH - 6, y), curve.variant());
      key.point(left + SAMPLE_WIDTH / 2.0 - 3, y, false);
      key.lines(Font.PLAIN, left + SAMPLE_WIDTH, top + height, "start", name);
      height += name.size() * Font.PLAIN.height();
    }
    return height;
  }
}
