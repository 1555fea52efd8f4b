package io.rvi.bench.internal.experiments.jmh;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.result.CitedFigure;
import java.util.List;

/**
 * One main figure of one cell.
 *
 * @param values of each fork's iterations; a fork without a value is left out
 * @param method how the figure follows from them, in words
 */
record Score(
    JmhEntry entry,
    Cell cell,
    MainFigure main,
    Figure figure,
    List<List<Double>> values,
    String method) {

  /** The first part of the ids. */
  static final String JMH = "jmh";

  /** Such as {@code jmh/isr-n3-none-1024/AppendLatency.p50}. */
  CitedFigure cited() {
    String metric = entry.combination().name() + "." + main.name() + entry.variant();
    return Figures.cite(JMH + "/" + cell.name() + "/" + metric, figure);
  }
}
