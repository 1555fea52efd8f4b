package io.rvi.bench.internal.experiments.latency;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.internal.stored.plan.LoadLevel;
import io.rvi.bench.result.FigureId;
import java.util.StringJoiner;

/** The ids of the latency experiment's figures at one rate, for those who write and read them. */
public record LatencyIds(LoadLevel level) {
  /** The metric of a percentile, such as {@code high-rate.append.response.p99.9}. */
  public String metric(double quantile) {
    return level.prefix() + "append.response.p" + Figures.percent(quantile);
  }

  /** A percentile of a cell's response times. */
  public FigureId percentile(String cell, double quantile) {
    return new FigureId(LatencyReporter.NAME, cell, metric(quantile));
  }

  /** The milliseconds that fsync adds to a cell's median. */
  public FigureId fsyncCost(String cell) {
    return new FigureId(LatencyReporter.NAME, cell, level.prefix() + "p50.added-by-fsync");
  }

  /**
   * One cell's median over another's. Each pair has one direction: the stronger flush class over
   * the weaker, and otherwise the backend that is later in the alphabet over the earlier. Of a
   * backend's cells that differ only in min ISR, the first is the divisor for all other backends.
   */
  public FigureId ratio(Row over, Row under) {
    StringJoiner name = new StringJoiner("-", level.prefix() + LatencyRatios.P50_AGAINST, "");
    if (!over.backend().equals(under.backend())) {
      name.add(under.backend());
    }
    if (over.replicas() != under.replicas()) {
      name.add("n" + under.replicas());
    }
    if (!over.flush().equals(under.flush())) {
      name.add("flush-" + under.flush());
    }
    return new FigureId(LatencyRatios.RATIO, over.cell(), name.toString());
  }
}
