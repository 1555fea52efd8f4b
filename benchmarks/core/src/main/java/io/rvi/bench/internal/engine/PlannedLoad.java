package io.rvi.bench.internal.engine;

import io.rvi.bench.experiment.Cell;
import java.util.List;

/**
 * The fixed-rate appends that one set of node JVMs receives during its lifetime.
 *
 * @param cells the cells of one backend that share the JVMs; each receives all phases
 * @param keys the names of the configuration keys that determine the phases, for use in warnings
 */
public record PlannedLoad(List<Cell> cells, List<Phase> phases, boolean isEmbedded, String keys) {
  /** A period with a constant rate. */
  public record Phase(double ratePerSecond, double seconds) {}

  /** The backend of this load's cells. */
  public String backend() {
    return cells.get(0).backend();
  }

  /** The total number of replicas in all cells of this load. */
  public int replicas() {
    return cells.stream().mapToInt(Cell::replicas).sum();
  }
}
