package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.Sample;
import io.rvi.bench.figure.Uncitable;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import java.util.List;
import java.util.Set;

/**
 * One cell's value of a figure that a JMH benchmark is designed to measure.
 *
 * @param values the iteration values of each fork; a fork without a value is left out
 * @param method describes in words how the figure is computed from those values
 */
record Score(
    JmhEntry entry,
    Cell cell,
    MainFigure main,
    Figure figure,
    List<List<Double>> values,
    String method) {

  /** The first segment of each score's figure id. */
  static final String JMH = "jmh";

  /** Returns the figure with its id, such as {@code jmh/isr-n3-none-1024/AppendLatency.p50}. */
  CitedFigure cited() {
    String metric = entry.combination().name() + "." + main.name() + entry.variant();
    return Figures.cite(JMH + "/" + cell.name() + "/" + metric, figure);
  }

  /** What {@code figure.forks()} counts. */
  Sample.Unit sampleUnit() {
    if (figure.forks() <= entry.forks()) {
      return Sample.Unit.TRIAL;
    }
    if (entry.turns().areStored()) {
      return Sample.Unit.TURN;
    }
    return entry.periods().perFork() > 1 ? Sample.Unit.PERIOD : Sample.Unit.TRIAL;
  }

  /** The number of appends behind a p99 from turns, or 0 for another figure. */
  long pooledOperations() {
    return figure.value() == null
        ? 0
        : entry.turns().p99(cell, main).map(TurnsP99::operations).orElse(0L);
  }

  /** Returns the reasons why this score must not be cited. */
  Set<Uncitable> against(boolean isInvalid, boolean isCold) {
    return CitingRule.judge(
            cited(),
            new CitingRule.Setup(
                isInvalid,
                !CitingRule.isEnough(figure.forks(), entry.forks()),
                cell.topology() == Topology.EMBEDDED,
                isCold && main.kind().isUnderLoad() && CitingRule.isTime(cited())))
        .reasons();
  }
}
