package io.rvi.bench.internal.engine;

import io.rvi.bench.experiment.Cell;
import java.util.List;

/**
 * The fixed-rate appends that one set of node JVMs receives during its lifetime.
 *
 * @param cells the cells of one backend that share the JVMs; each receives all phases
 * @param keys the keys that determine the phases, as text for the advice in a warning
 */
public record PlannedLoad(List<Cell> cells, List<Phase> phases, boolean isEmbedded, String keys) {
  /** A period with a constant rate. */
  public record Phase(double ratePerSecond, double seconds) {}

  /** The backend of its cells. */
  public String backend() {
    return cells.get(0).backend();
  }

  /** The replicas of all its cells together. */
  public int replicas() {
    return cells.stream().mapToInt(Cell::replicas).sum();
  }
}
