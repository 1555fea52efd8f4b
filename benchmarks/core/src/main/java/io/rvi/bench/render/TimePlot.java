package io.rvi.bench.render;

import io.rvi.bench.bundle.Csv;
import io.rvi.bench.figure.CitedFigure;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Latency over time, in one panel for each load. The panels share their scales. Below each are rows
 * of bars for the events that were observed in the same intervals.
 */
public final class TimePlot extends Plot {
  private static final int PANEL_HEIGHT = 130;
  private static final int ROW_HEIGHT = 30;
  private static final int BAR_HEIGHT = 13;
  private static final int TICK_WIDTH = 34;

  /** The longest load whose axis counts seconds instead of minutes. */
  private static final double SECONDS_MAX = 300;

  private static final List<Trace> TRACES =
      List.of(
          new Trace("slowest", Interval::slowestMs, 1, 0.4),
          new Trace("p99", Interval::p99Ms, 1, 1),
          new Trace("median", Interval::medianMs, 2.5, 1));

  private static final List<Event> EVENTS =
      List.of(
          new Event("Longest JVM pause", "longestPauseMs", "ms", 10, Interval::longestPauseMs),
          new Event("Compilation", "compilationMs", "ms", 100, Interval::compilationMs),
          new Event("Bursts of write-back", "writtenBackMiB", "MiB", 32, Interval::writtenBackMib));

  private final List<Load> loads;

  /** One panel. Its intervals are each {@code intervalS} seconds long. */
  public record Load(String title, String series, double intervalS, List<Interval> intervals) {}

  /** The values of one interval. Its write-back is null if it could not be observed. */
  public record Interval(
      long operations,
      long failed,
      double medianMs,
      double p99Ms,
      double slowestMs,
      double longestPauseMs,
      double compilationMs,
      @Nullable Double writtenBackMib) {}

  private record Row(Load load, int index) {
    Interval interval() {
      return load.intervals().get(index);
    }
  }

  private record Trace(String name, ToDoubleFunction<Interval> ms, double width, double opacity) {}

  private interface Amount {
    @Nullable Double of(Interval interval);
  }

  /**
   * A kind of event.
   *
   * @param fullFrom the least amount that fills a bar, so that trifles stay small
   */
  private record Event(String name, String column, String unit, double fullFrom, Amount amount) {
    Stream<Double> amounts(Load load) {
      return load.intervals().stream().flatMap(one -> Stream.ofNullable(amount.of(one)));
    }
  }

  /** Creates the plot of one or more loads, each of which has measured at least one operation. */
  public TimePlot(List<String> series, List<Load> loads) {
    super(series);
    this.loads = List.copyOf(loads);
  }

  /** Returns no figures, because an interval's values have no ids. */
  @Override
  public List<CitedFigure> figures() {
    return List.of();
  }

  @Override
  String csv() {
    Csv<Row> csv =
        new Csv<Row>()
            .column("load", row -> row.load().title())
            .column("fromS", row -> row.index() * row.load().intervalS())
            .column("operations", row -> row.interval().operations())
            .column("failed", row -> row.interval().failed());
    for (Trace trace : TRACES) {
      csv.column(trace.name() + "Ms", row -> trace.ms().applyAsDouble(row.interval()));
    }
    for (Event event : EVENTS) {
      csv.column(event.column(), row -> event.amount().of(row.interval()));
    }
    return csv.text(
        loads.stream()
            .flatMap(
                load -> IntStream.range(0, load.intervals().size()).mapToObj(i -> new Row(load, i)))
            .toList());
  }

  @Override
  void draw(Canvas canvas) {
    Scale up =
        Scale.log(
            loads.stream()
                .flatMap(load -> load.intervals().stream())
                .flatMap(one -> Stream.of(one.medianMs(), one.slowestMs()))
                .toList());
    double seconds =
        loads.stream()
            .mapToDouble(one -> one.intervals().size() * one.intervalS())
            .max()
            .orElseThrow();
    double unitS = seconds > SECONDS_MAX ? 60 : 1;
    Scale across = Scale.linear(seconds / unitS, true, canvas.isNarrow() ? 4 : 8);
    key(canvas);
    for (Load load : loads) {
      canvas.grow(8);
      canvas.paragraph("ink", Font.STRONG, load.title() + " (ms, log scale)");
      double left = Canvas.MARGIN + TICK_WIDTH;
      Rectangle2D box =
          new Rectangle2D.Double(
              left, canvas.grow(PANEL_HEIGHT + 26) + 4.0, canvas.width - left - 22, PANEL_HEIGHT);
      double step = box.getWidth() * load.intervalS() / unitS / across.high();
      axes(canvas, box, across, up, unitS == 1 ? " s" : " min");
      TRACES.forEach(trace -> trace(canvas, load, trace, box, step, up));
      EVENTS.forEach(event -> bars(canvas, load, event, left, step));
    }
    canvas.grow(8);
  }

  private static void key(Canvas canvas) {
    double y = canvas.grow(22) + 12;
    double x = Canvas.MARGIN;
    Shapes shapes = canvas.shapes("ink");
    for (Trace trace : TRACES) {
      shapes.trace(
          List.of(new Point2D.Double(x, y), new Point2D.Double(x + 22, y)),
          trace.width(),
          trace.opacity());
      shapes.text(Font.PLAIN, x + 27, y, "start", trace.name());
      x += 43 + Font.PLAIN.width(trace.name());
    }
  }

  private static void axes(Canvas canvas, Rectangle2D box, Scale across, Scale up, String unit) {
    Shapes grid = canvas.shapes("line");
    Shapes text = canvas.shapes("soft");
    double free = Double.POSITIVE_INFINITY;
    for (Scale.Tick tick : up.ticks()) {
      double y = box.getMaxY() - up.at(tick.value()) * box.getHeight();
      // Where the ticks are too close for all their labels, only the powers of ten get one.
      boolean isLabelled = up.ticks().size() <= 7 || tick.label().matches("[0.]*1[0kM]*");
      if (isLabelled && y < free) {
        grid.rule(box.getMinX(), y, box.getMaxX(), y);
        text.text(Font.SMALL, box.getMinX() - 5, y, "end", tick.label());
        free = y - Font.SMALL.height();
      }
    }
    text.rule(box.getMinX(), box.getMaxY(), box.getMaxX(), box.getMaxY());
    for (Scale.Tick tick : across.ticks()) {
      double x = box.getMinX() + across.at(tick.value()) * box.getWidth();
      text.rule(x, box.getMaxY(), x, box.getMaxY() + 4);
      text.text(Font.SMALL, x, box.getMaxY() + 13, "middle", tick.label() + unit);
    }
  }

  private static void trace(
      Canvas canvas, Load load, Trace trace, Rectangle2D box, double step, Scale up) {
    List<Point2D> line = new ArrayList<>();
    for (int i = 0; i < load.intervals().size(); i++) {
      Interval interval = load.intervals().get(i);
      if (interval.operations() > 0) {
        double height = up.at(trace.ms().applyAsDouble(interval)) * box.getHeight();
        line.add(new Point2D.Double(box.getMinX() + (i + 0.5) * step, box.getMaxY() - height));
      }
    }
    canvas.series(load.series()).trace(line, trace.width(), trace.opacity());
  }

  private void bars(Canvas canvas, Load load, Event event, double left, double step) {
    double full = loads.stream().flatMap(event::amounts).reduce(event.fullFrom(), Math::max);
    String most =
        event
            .amounts(load)
            .max(Double::compare)
            .map(one -> String.format(Locale.ROOT, ": at most %.0f %s", one, event.unit()))
            .orElse(": not observed");
    int top = canvas.grow(ROW_HEIGHT);
    double base = top + ROW_HEIGHT - 1;
    Shapes shapes = canvas.shapes("soft");
    shapes.text(Font.SMALL, left, top + 8, "start", event.name() + most);
    canvas.shapes("line").rule(left, base, left + step * load.intervals().size(), base);
    List<Rectangle2D> bars = new ArrayList<>();
    for (int i = 0; i < load.intervals().size(); i++) {
      double amount = Objects.requireNonNullElse(event.amount().of(load.intervals().get(i)), 0.0);
      double height = BAR_HEIGHT * amount / full;
      if (height >= 0.5) {
        bars.add(
            new Rectangle2D.Double(left + (i + 0.1) * step, base - height, 0.8 * step, height));
      }
    }
    shapes.boxes(bars);
  }
}
