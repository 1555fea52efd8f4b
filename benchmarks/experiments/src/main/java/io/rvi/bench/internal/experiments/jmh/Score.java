package io.rvi.bench.internal.experiments.jmh;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.internal.stored.meaning.CitingRule;
import io.rvi.bench.internal.stored.meaning.Uncitable;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.result.CitedFigure;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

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

  /** Why it must not be cited, by the rule that {@code Caveats} applies to a bundle. */
  Set<Uncitable> against(boolean isInvalid, boolean isCold) {
    Set<Uncitable> reasons = EnumSet.noneOf(Uncitable.class);
    if (isInvalid) {
      reasons.add(Uncitable.INVALID_RUN);
    }
    if (!CitingRule.isTime(cited())) {
      return reasons;
    }
    if (!CitingRule.isEnough(figure.forks(), entry.forks())) {
      reasons.add(Uncitable.PREVIEW);
    }
    if (cell.topology() == Topology.EMBEDDED) {
      reasons.add(Uncitable.ONE_JVM);
    }
    if (isCold && main.kind().isUnderLoad()) {
      reasons.add(Uncitable.COLD_JVMS);
    }
    return reasons;
  }
}
