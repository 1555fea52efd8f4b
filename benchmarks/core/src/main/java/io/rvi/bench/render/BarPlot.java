package io.rvi.bench.render;

import io.rvi.bench.figure.CitedFigure;
import java.awt.geom.Line2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Groups of horizontal bars on one linear scale, each with its name and value. */
public final class BarPlot extends Plot {
  private static final int GAP = 10;
  private static final int TICK_WIDTH = 45;

  /** The largest number of bars for which a plot uses extra spacing. */
  private static final int FEW = 8;

  private final String axis;
  private final List<Bar> bars = new ArrayList<>();
  private @Nullable Limit limit;

  private record Limit(double value, String name) {}

  /**
   * One bar.
   *
   * @param figures the figures shown by the bar's length and text. The first figure provides the
   *     bar's id and interval
   */
  public record Bar(
      String group,
      String series,
      String name,
      double length,
      String text,
      List<CitedFigure> figures) {

    private double end() {
      return Math.max(length, Objects.requireNonNullElse(figures.get(0).high(), length));
    }
  }

  /** An empty plot, with the title of its axis. */
  public BarPlot(List<String> series, String axis) {
    super(series);
    this.axis = axis;
  }

  /** Draws a named line through all bars, and extends the axis to it. */
  public void limit(double value, String name) {
    limit = new Limit(value, name);
  }

  /** Adds a bar. Groups appear in the order in which they are first named. */
  public void add(Bar bar) {
    bars.add(bar);
  }

  /** Adds a bar for a figure, which must have a value. */
  public void add(String group, String owner, String name, CitedFigure figure) {
    add(
        new Bar(
            group,
            owner,
            name,
            Objects.requireNonNull(figure.value()),
            label(figure),
            List.of(figure)));
  }

  @Override
  public List<CitedFigure> figures() {
    return bars.stream().flatMap(bar -> bar.figures().stream()).distinct().toList();
  }

  @Override
  public Stream<CitedFigure> drawn() {
    return bars.stream().map(bar -> bar.figures().get(0));
  }

  private double most(ToDoubleFunction<Bar> of) {
    return bars.stream().mapToDouble(of).max().orElse(0);
  }

  @Override
  void draw(Canvas canvas) {
    new Layout(canvas).draw();
  }

  /**
   * Lays out the name, the value and the bar in separate columns. A value printed at the end of a
   * whisker would be mistaken for the end of the interval.
   */
  private final class Layout {
    private final Canvas canvas;

    private final double nameWidth;
    private final double valueWidth;
    private final double left;
    private final double length;
    private final Scale scale;

    Layout(Canvas canvas) {
      this.canvas = canvas;

      nameWidth = Math.min(canvas.width * 0.33, most(bar -> Font.PLAIN.width(bar.name())));
      valueWidth = most(bar -> Font.SMALL.width(bar.text())) + GAP;
      left = Canvas.MARGIN + nameWidth + valueWidth + 2 * GAP;
      length = canvas.width - Canvas.MARGIN - GAP - left;
      boolean isCount = bars.stream().allMatch(bar -> bar.length() == Math.rint(bar.length()));
      int steps = Math.max(2, Math.min(5, (int) (length / TICK_WIDTH)));
      scale =
          Scale.linear(Math.max(most(Bar::end), limit == null ? 0 : limit.value()), isCount, steps);
    }

    void draw() {
      if (limit != null) {
        double x = x(limit.value());
        canvas
            .shapes("ink")
            .text(
                Font.STRONG,
                x,
                canvas.grow(Font.STRONG.height()) + 6,
                x > left + length / 2 ? "end" : "start",
                limit.name());
      }
      bars.stream().map(Bar::group).distinct().forEach(this::group);
      int y = canvas.grow(52) + 6;
      Shapes shapes = canvas.shapes("soft");
      shapes.rule(left, y, left + length, y);
      for (Scale.Tick tick : scale.ticks()) {
        shapes.rule(x(tick.value()), y, x(tick.value()), y + 4);
        shapes.text(Font.SMALL, x(tick.value()), y + 14, "middle", tick.label());
      }
      shapes.text(Font.PLAIN, left + length / 2, y + 30, "middle", axis);
    }

    private void group(String title) {
      int top = canvas.grow(GAP) + GAP;
      canvas.shapes("line").rule(Canvas.MARGIN, top - 5, canvas.width - Canvas.MARGIN, top - 5);
      canvas.paragraph("ink", Font.STRONG, title);
      int first = canvas.grow(0);
      bars.stream().filter(bar -> bar.group().equals(title)).forEach(this::bar);
      if (limit != null) {
        // The line is interrupted where it would cross a group's title.
        double x = x(limit.value());
        boolean crossesTitle = x < Canvas.MARGIN + Font.STRONG.width(title) + GAP;
        canvas
            .shapes("ink")
            .line(new Line2D.Double(x, crossesTitle ? first : top - GAP, x, canvas.grow(0)), 1);
      }
    }

    private void bar(Bar bar) {
      List<String> name = Font.PLAIN.wrap(bar.name(), nameWidth);
      int text = name.size() * Font.PLAIN.height();
      int height = text + (bars.size() <= FEW ? 8 : 1);
      double y = canvas.grow(height) + height / 2.0;
      CitedFigure figure = bar.figures().get(0);
      Shapes mark = canvas.mark(bar.series(), figure, bar.group() + ", " + bar.name());
      mark.lines(Font.PLAIN, left - valueWidth - 6, y - text / 2.0, "end", name);
      mark.bar(left, y, x(bar.length()) - left, isQualified(figure));

      if (figure.low() != null && figure.high() != null) {
        mark.whisker(x(figure.low()), y, x(figure.high()), y, false, figure.intervalKind());
      }
      mark.text(Font.SMALL, left - 6, y, "end", bar.text());
    }

    private double x(double value) {
      return left + scale.at(value) * length;
    }
  }
}
