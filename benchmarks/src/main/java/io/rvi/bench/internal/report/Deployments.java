package io.rvi.bench.internal.report;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.result.CitedFigure;
import java.util.Optional;

/** The two ways to deploy ZooKeeper: on machines of its own, or on those of the replicas. */
public final class Deployments {
  /** The smallest separate ensemble that survives a failure. */
  public static final int ZOOKEEPER_MACHINES = 3;

  /** The metric of the crashes tolerated with ZooKeeper co-located, without its last part. */
  public static final String COLOCATED = "colocated.writes-resume";

  private Deployments() {}

  /** The name of a backend's servers that hold no records; empty if it has none. */
  public static String service(Cell.Declaration declared) {
    if (declared.zooKeeper()) {
      return "ZooKeeper";
    }
    return declared.traits().contains(Cell.Trait.CONTROLLERS) ? "controllers" : "";
  }

  /**
   * The crashes tolerated with ZooKeeper co-located: as measured, or else in theory; empty if
   * undecided.
   */
  public static Optional<CitedFigure> colocated(FigureBook book, Row row) {
    return book.first("tolerance", row, COLOCATED + ".measured", COLOCATED + ".theory").stream()
        .filter(unused -> !isUndecided(book, row))
        .findFirst();
  }

  /** Whether trials were run and gave no count. Without trials, the figure does not exist. */
  public static boolean isUndecided(FigureBook book, Row row) {
    return book.find("tolerance", row, COLOCATED + ".measured").stream()
        .anyMatch(figure -> figure.value() == null);
  }

  /** Whether such a figure was measured. */
  public static boolean isMeasured(CitedFigure figure) {
    return figure.id().metric().endsWith(".measured");
  }

  /** The value that theory predicts, if the measurement differs from it. */
  public static Optional<CitedFigure> contradicted(FigureBook book, Row row) {
    return book.measured("tolerance", row.cell(), COLOCATED + ".theory")
        .filter(
            theory ->
                colocated(book, row)
                    .filter(seen -> Figures.value(seen) != Figures.value(theory))
                    .isPresent());
  }
}
