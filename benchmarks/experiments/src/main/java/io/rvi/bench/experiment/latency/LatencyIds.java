package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.plan.LoadLevel;
import java.util.StringJoiner;

/**
 * Builds the ids of the latency experiment's figures at one rate. The code that writes the figures
 * and the code that reads them both use it.
 */
record LatencyIds(LoadLevel level) {
  /** Returns a percentile's metric name, such as {@code high-rate.append.response.p99.9}. */
  public String metric(double quantile) {
    return level.prefix() + "append.response.p" + Figures.percent(quantile);
  }

  /** Returns the id of a percentile of a cell's response times. */
  public FigureId percentile(String cell, double quantile) {
    return new FigureId(LatencyAnalysis.NAME, cell, metric(quantile));
  }

  /** Returns the id of the time, in milliseconds, that fsync adds to a cell's median. */
  public FigureId fsyncCost(String cell) {
    return new FigureId(LatencyAnalysis.NAME, cell, level.prefix() + "p50.added-by-fsync");
  }

  /**
   * Returns the id of the ratio of two cells' medians. Each pair is reported in one direction only.
   * The flush class (fsync policy) that syncs more often is divided by the other one. Within a
   * flush class, the alphabetically later backend is divided by the earlier one. If several cells
   * of a backend differ only in min ISR, the other backends are divided by the first of those
   * cells.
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
