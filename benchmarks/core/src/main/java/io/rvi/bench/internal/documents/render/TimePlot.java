package io.rvi.bench.internal.documents.render;

import io.rvi.bench.experiment.JvmPauses;
import io.rvi.bench.internal.stored.csv.Csv;
import io.rvi.bench.internal.stored.samples.Timeline;
import io.rvi.bench.internal.stored.samples.Timeline.Latency;
import io.rvi.bench.result.CitedFigure;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongFunction;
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
  private static final double NS_PER_MS = 1e6;
  private static final double MIB = 1 << 20;

  /** The longest load whose axis counts seconds instead of minutes. */
  private static final double SECONDS_MAX = 300;

  private static final List<Trace> TRACES =
      List.of(
          new Trace("slowest", Latency::maxNs, 1, 0.4),
          new Trace("p99", Latency::p99Ns, 1, 1),
          new Trace("median", Latency::p50Ns, 2.5, 1));

  private static final List<Event> EVENTS =
      List.of(
          new Event("Longest JVM pause", "longestPauseMs", "ms", 10, TimePlot::longestPauseMs),
          new Event(
              "Compilation",
              "compilationMs",
              "ms",
              100,
              point -> (double) point.events().compiledMs()),
          new Event("Bursts of write-back", "writtenBackMiB", "MiB", 32, TimePlot::writtenBackMib));

  private final List<Load> loads;

  /** A load and the title of its panel. */
  public record Load(String title, Timeline timeline) {}

  private record Row(Load load, int index) {
    Timeline.Point point() {
      return load.timeline().points().get(index);
    }
  }

  private record Trace(String name, ToLongFunction<Latency> ns, double width, double opacity) {}

  /**
   * A kind of event. Its amount is null if it could not be observed.
   *
   * @param fullFrom the least amount that fills a bar, so that trifles stay small
   */
  private record Event(
      String name,
      String column,
      String unit,
      double fullFrom,
      Function<Timeline.Point, @Nullable Double> amount) {
    Stream<Double> amounts(Timeline timeline) {
      return timeline.points().stream().flatMap(point -> Stream.ofNullable(amount.apply(point)));
    }
  }

  /** Creates the plot of one or more loads, each of which has measured at least one operation. */
  public TimePlot(List<String> series, List<Load> loads) {
    super(series);
    this.loads = List.copyOf(loads);
  }

  private static Double longestPauseMs(Timeline.Point point) {
    return point.events().pauses().stream().mapToLong(JvmPauses::longestNs).max().orElse(0)
        / NS_PER_MS;
  }

  private static @Nullable Double writtenBackMib(Timeline.Point point) {
    Long bytes = point.events().writtenBackBytes();
    return bytes == null ? null : (Double) (bytes / MIB);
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
            .column("fromS", row -> row.index() * (row.load().timeline().intervalNs() / 1e9))
            .column("operations", row -> row.point().latency().operations())
            .column("failed", row -> row.point().latency().failed());
    for (Trace trace : TRACES) {
      csv.column(
          trace.name() + "Ms", row -> trace.ns().applyAsLong(row.point().latency()) / NS_PER_MS);
    }
    EVENTS.forEach(event -> csv.column(event.column(), row -> event.amount().apply(row.point())));
    return csv.text(
        loads.stream()
            .flatMap(
                load ->
                    IntStream.range(0, load.timeline().points().size())
                        .mapToObj(index -> new Row(load, index)))
            .toList());
  }

  @Override
  void draw(Canvas canvas) {
    Scale up =
        Scale.log(
            loads.stream()
                .flatMap(load -> load.timeline().points().stream())
                .flatMap(point -> Stream.of(point.latency().p50Ns(), point.latency().maxNs()))
                .map(ns -> ns / NS_PER_MS)
                .toList());
    double seconds =
        loads.stream()
            .map(Load::timeline)
            .mapToDouble(one -> one.points().size() * (one.intervalNs() / 1e9))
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
      double step = box.getWidth() * load.timeline().intervalNs() / 1e9 / unitS / across.high();
      axes(canvas, box, across, up, unitS == 1 ? " s" : " min");
      TRACES.forEach(trace -> trace(canvas, load.timeline(), trace, box, step, up));
      EVENTS.forEach(event -> bars(canvas, load.timeline(), event, left, step));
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
      Canvas canvas, Timeline timeline, Trace trace, Rectangle2D box, double step, Scale up) {
    List<Point2D> line = new ArrayList<>();
    for (int i = 0; i < timeline.points().size(); i++) {
      Latency latency = timeline.points().get(i).latency();
      if (latency.operations() > 0) {
        double height = up.at(trace.ns().applyAsLong(latency) / NS_PER_MS) * box.getHeight();
        line.add(new Point2D.Double(box.getMinX() + (i + 0.5) * step, box.getMaxY() - height));
      }
    }
    canvas.series(timeline.backend()).trace(line, trace.width(), trace.opacity());
  }

  private void bars(Canvas canvas, Timeline timeline, Event event, double left, double step) {
    double full =
        loads.stream()
            .flatMap(load -> event.amounts(load.timeline()))
            .reduce(event.fullFrom(), Math::max);
    String most =
        event
            .amounts(timeline)
            .max(Double::compare)
            .map(one -> String.format(Locale.ROOT, ": at most %.0f %s", one, event.unit()))
            .orElse(": not observed");
    int top = canvas.grow(ROW_HEIGHT);
    double base = top + ROW_HEIGHT - 1;
    Shapes shapes = canvas.shapes("soft");
    shapes.text(Font.SMALL, left, top + 8, "start", event.name() + most);
    canvas.shapes("line").rule(left, base, left + step * timeline.points().size(), base);
    List<Rectangle2D> bars = new ArrayList<>();
    for (int i = 0; i < timeline.points().size(); i++) {
      double amount =
          Objects.requireNonNullElse(event.amount().apply(timeline.points().get(i)), 0.0);
      double height = BAR_HEIGHT * amount / full;
      if (height >= 0.5) {
        bars.add(
            new Rectangle2D.Double(left + (i + 0.1) * step, base - height, 0.8 * step, height));
      }
    }
    shapes.boxes(bars);
  }
}
