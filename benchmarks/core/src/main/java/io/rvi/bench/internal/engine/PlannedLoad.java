package io.rvi.bench.internal.engine;

import io.rvi.bench.experiment.Cell;
import java.util.List;

/**
 * The fixed-rate appends that one set of node JVMs is sent during its life.
 *
 * @param cells the cells of one backend that share the JVMs; each is sent all phases
 * @param keys the keys that decide the phases, in words for a remedy
 */
public record PlannedLoad(List<Cell> cells, List<Phase> phases, boolean isEmbedded, String keys) {
  /** A time at one rate. */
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
