package io.rvi.bench.internal.document;

import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Collects curves of positive figures, then draws them in panels that share a logarithmic scale.
 */
public final class LinePlot {
  private static final int PANEL_HEIGHT = 210;

  private final Plot plot;
  private final Map<String, List<Consumer<Panel>>> panels = new LinkedHashMap<>();
  private final List<Double> values = new ArrayList<>();

  /** A plot of these series. Panels appear in the order in which they are first named. */
  public LinePlot(List<String> series) {
    this.plot = new Plot(series);
  }

  /** Adds a curve, unless it has no points. */
  public void curve(String panel, String series, boolean isHollow, List<Panel.Point> points) {
    if (!points.isEmpty()) {
      steps(panel).add(on -> on.line(series, points));
    }
    for (Panel.Point point : points) {
      values.add(point.y());
      steps(panel).add(on -> on.point(series, point, isHollow));
    }
  }

  /** Adds a horizontal reference line. */
  public void level(String panel, String series, CitedFigure figure) {
    double value = Objects.requireNonNull(figure.value());
    values.add(value);
    plot.include(figure);
    steps(panel).add(on -> on.level(series, value));
  }

  /** Adds a vertical reference line, named near the bottom, where rising curves leave room. */
  public void marker(String panel, String series, CitedFigure figure, String name) {
    plot.include(figure);
    int line = -1 - plot.series().indexOf(series);
    steps(panel).add(on -> on.marker(Objects.requireNonNull(figure.value()), name, line));
  }

  /** Whether there is nothing to draw. */
  public boolean isEmpty() {
    return panels.isEmpty();
  }

  /** Draws what was collected. Call it once. */
  public Plot draw(Scale across, String acrossTitle, String upTitle) {
    Scale up = Scale.log(values);
    panels.forEach(
        (title, steps) -> {
          Panel panel = plot.panel(2, PANEL_HEIGHT, across, up);
          panel.titles(title, acrossTitle, upTitle);
          steps.forEach(step -> step.accept(panel));
        });
    return plot;
  }

  private List<Consumer<Panel>> steps(String panel) {
    return panels.computeIfAbsent(panel, key -> new ArrayList<>());
  }
}
