package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.model.Cost;
import io.rvi.bench.model.Tolerance;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Predictions;
import io.rvi.bench.plan.Replication;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The number of copies that each protocol stores and sends in order to survive crashes. All values
 * are theoretical, not measured.
 */
final class CopyCost {
  /** The highest number of crashes in the table of costs. */
  private static final int CRASHES_MAX = 3;

  /**
   * The metric name for the number of copies that a healthy cluster waits for before it
   * acknowledges a record. Its figure ids start with {@code cost}.
   */
  static final String AT_ACK = "copies.acknowledged";

  private static final String STORED = "Copies of each record that are stored, in theory.";
  private static final String SENT = "Copies of each record that the leader sends, in theory.";

  private CopyCost() {}

  static List<DescribedFigure> figures(Plan plan) {
    List<DescribedFigure> figures = new ArrayList<>();
    for (Cell cell : plan.cells().stream().filter(Cell::declaresProtocol).toList()) {
      int losses =
          (Replication.of(cell) == Replication.IN_SYNC_SET
                  ? Tolerance.ofInSyncSet(cell.replicas(), 1)
                  : Tolerance.ofMajority(cell.replicas()))
              .permanentLossFull();
      figures.add(theory(cell.name(), "copies.stored", cell.replicas(), "bytes/byte", STORED));
      figures.add(theory(cell.name(), "copies.sent", cell.replicas() - 1.0, "bytes/byte", SENT));
      figures.add(
          theory(
              cell.name(),
              AT_ACK,
              Replication.of(cell) == Replication.IN_SYNC_SET
                  ? cell.replicas()
                  : Predictions.smallestAckSet(cell),
              "copies",
              "Copies that a record is certain to have when a healthy cluster acknowledges it, in theory."));
      figures.add(
          theory(
              cell.name(),
              "permanent-loss-full.theory",
              losses,
              "losses",
              "Disks that can be lost without losing a fully replicated record, in theory."));
    }
    for (int crashes = 1; crashes <= CRASHES_MAX; crashes++) {
      figures.addAll(
          figures("in-sync-w" + crashes, "ISR at min ISR 1", crashes, Cost.ofInSyncSet(crashes)));
      figures.addAll(
          figures(
              "majority-w" + crashes, "a majority protocol", crashes, Cost.ofMajority(crashes)));
    }
    return figures;
  }

  private static List<DescribedFigure> figures(
      String cell, String protocol, int crashes, Cost cost) {
    String size =
        " (" + protocol + ", sized for " + Figures.count(crashes, "crash", "crashes") + ").";
    UnaryOperator<String> sized = meaning -> meaning.substring(0, meaning.length() - 1) + size;
    return List.of(
        theory(
            cell,
            "replicas",
            cost.replicas(),
            "replicas",
            "Replicas that the protocol needs" + size),
        theory(cell, "copies.stored", cost.replicas(), "bytes/byte", sized.apply(STORED)),
        theory(cell, "copies.sent", cost.egressCopies(), "bytes/byte", sized.apply(SENT)));
  }

  private static DescribedFigure theory(
      String cell, String metric, double value, String unit, String meaning) {
    Figure figure = Figure.of(value, unit, 0).withRemark("theory, not measured");
    return Measurement.ofTrials(ToleranceFigures.NAME, cell, 0)
        .theory(Figures.cite("cost/" + cell + "/" + metric, figure), meaning);
  }
}
