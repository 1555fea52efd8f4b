package io.rvi.bench.report;

import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.OutageTable;
import io.rvi.bench.internal.experiments.latency.LatencyReporter;
import io.rvi.bench.internal.experiments.outage.OutageColumns;
import io.rvi.bench.internal.experiments.tolerance.ToleranceFigures;
import io.rvi.bench.internal.figures.description.DescribedFigure;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.List;

/** Lists every number of the decision table with the id by which it is cited. */
public final class DecisionFigures {
  private DecisionFigures() {}

  /** Returns the figures of the table, row by row. */
  public static List<CitedFigure> of(DecisionTable table) {
    return of(table, new OutageTable(List.of()));
  }

  /**
   * Returns the figures of the decision table and of the outage table.
   *
   * @param outages how long writes stopped after each event type; may be empty
   */
  public static List<CitedFigure> of(DecisionTable table, OutageTable outages) {
    List<CitedFigure> figures = new ArrayList<>();
    for (Row row : table.rows()) {
      figures.addAll(DescribedFigure.figures(LatencyReporter.rowFigures(row, percentile -> false)));
      figures.addAll(DescribedFigure.figures(ToleranceFigures.of(row)));
    }
    figures.addAll(OutageColumns.events().figures(outages.rows()));
    return List.copyOf(figures);
  }
}
