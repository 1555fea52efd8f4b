package io.rvi.bench.internal.documents.render;

import io.rvi.bench.internal.documents.render.Plot.Point;
import io.rvi.bench.result.CitedFigure;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Curves in panels that share both scales. Each panel keys its curves by line samples. */
public final class LinePlot extends Plot {
  private static final int PANEL_HEIGHT = 190;
  private static final int TITLE_HEIGHT = 26;
  private static final int BELOW = 46;
  private static final int TICK_WIDTH = 34;
  private static final int SAMPLE_WIDTH = 34;

  /** More curves than this continue in another panel of the same title. */
  private static final int CURVES_MAX = 3;

  private final Axis across;
  private final Axis up;
  private final List<Curve> curves = new ArrayList<>();

  /** An axis. The title of the vertical one is its unit. */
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

  private List<List<Curve>> panels() {
    List<List<Curve>> panels = new ArrayList<>();
    for (String title : curves.stream().map(Curve::panel).distinct().toList()) {
      List<Curve> own = curves.stream().filter(one -> one.panel().equals(title)).toList();
      for (int from = 0; from < own.size(); from += CURVES_MAX) {
        panels.add(own.subList(from, Math.min(own.size(), from + CURVES_MAX)));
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

    List<Double> values = figures().stream().flatMap(Plot::extent).toList();
    Scale y = up.isLog() ? Scale.log(values) : Scale.linear(Collections.max(values), true, 6);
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
                y);
        panel.axes(across.title());

        panel.curves(row.get(i));
      }
    }
  }

  /** Draws a panel's title and a line sample for each curve, and returns their height. */
  private int head(Canvas canvas, List<Curve> panel, double left, int top, double width) {
    String unit = up.isLog() ? " (" + up.title() + ", log scale)" : " (" + up.title() + ")";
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
