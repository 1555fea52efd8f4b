package io.rvi.bench.internal.document;

import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;

/** One pair of axes in a plot. Positions are given in the units of the axes. */
public final class Panel {
  private static final double LINE = 16;

  private final Plot plot;
  private final Box box;
  private final Scale across;
  private final Scale up;
  private final Shapes axes;

  /** The rectangle between the axes, in pixels. */
  record Box(double left, double top, double right, double bottom) {}

  /** A figure at a position, with the label of its tooltip. */
  public record Point(double x, double y, CitedFigure figure, String label) {
    /** A point at the height of its figure, which must have a value. */
    public Point(double x, CitedFigure figure, String label) {
      this(x, Objects.requireNonNull(figure.value()), figure, label);
    }
  }

  Panel(Plot plot, Box box, Scale across, Scale up) {
    this.plot = plot;
    this.box = box;
    this.across = across;
    this.up = up;
    this.axes = plot.shapes("");
    for (Scale.Tick tick : across.ticks()) {
      axes.line("grid", x(tick.value()), box.top(), x(tick.value()), box.bottom());
      axes.text("soft", x(tick.value()), box.bottom() + 18, "middle", tick.label());
    }
    for (Scale.Tick tick : up.ticks()) {
      axes.line("grid", box.left(), y(tick.value()), box.right(), y(tick.value()));
      axes.text("soft", box.left() - 6, y(tick.value()) + 4, "end", tick.label());
    }
    axes.line("frame", box.left(), box.bottom(), box.right(), box.bottom());
  }

  /** Names the panel and its axes, units included. */
  public void titles(String title, String acrossTitle, String upTitle) {
    axes.text("strong", box.left(), box.top() - 10, "start", title);
    axes.text("soft", (box.left() + box.right()) / 2, box.bottom() + 36, "middle", acrossTitle);
    axes.textUpwards(box.left() - 50, (box.top() + box.bottom()) / 2, upTitle);
  }

  /** Joins points with straight lines. */
  public void line(String series, List<Point> points) {
    StringJoiner commands = new StringJoiner("L", "M", "");
    points.forEach(point -> commands.add(Shapes.at(x(point.x()), y(point.y()))));
    plot.shapes(series).path("line edge", commands.toString());
  }

  /**
   * Draws a point with its figure's interval, the letters of its marks, and a sign if it is a
   * bound.
   */
  public void point(String series, Point point, boolean isHollow) {
    CitedFigure figure = point.figure();
    Shapes mark = plot.mark(series, figure, point.label());
    double x = x(point.x());
    if (figure.low() != null && figure.high() != null) {
      mark.line("ci edge", x, y(figure.low()), x, y(figure.high()));
    }
    mark.symbol(isHollow, x, y(point.y()));
    String note = (figure.atLeast() ? ">=" : "") + Mark.letters(figure.marks());
    if (!note.isEmpty()) {
      mark.text("soft", x, y(point.y()) - 9, "middle", note.strip());
    }
  }

  /** Draws a bar whose top left corner is the point, with a text above it unless that is empty. */
  public void bar(String series, Point point, double width, String text) {
    Shapes mark = plot.mark(series, point.figure(), point.label());
    double pixels = Math.max(0.8, x(point.x() + width) - x(point.x()) - 0.4);
    mark.rect(x(point.x()), y(point.y()), pixels, box.bottom() - y(point.y()));
    if (!text.isEmpty()) {
      mark.text("", x(point.x()) + pixels / 2, y(point.y()) - 4, "middle", text);
    }
  }

  /** Draws a dashed horizontal line. */
  public void level(String series, double value) {
    plot.shapes(series).line("bound edge", box.left(), y(value), box.right(), y(value));
  }

  /**
   * Draws a dashed vertical line, named on a text line counted from 0 at the top or -1 at the
   * bottom.
   */
  public void marker(double value, String name, int line) {
    Shapes shapes = plot.shapes("");
    shapes.line("bound", x(value), box.top(), x(value), box.bottom());
    double y = (line < 0 ? box.bottom() : box.top()) + 11 + LINE * line;
    boolean fits = x(value) + 7.0 * name.length() < box.right() + 36;
    shapes.text("soft", x(value) + (fits ? 4 : -4), y, fits ? "start" : "end", name);
  }

  private double x(double value) {
    return box.left() + across.at(value) * (box.right() - box.left());
  }

  private double y(double value) {
    return box.bottom() - up.at(value) * (box.bottom() - box.top());
  }
}
