package io.rvi.bench.experiment;

import java.time.Duration;
import java.util.List;

/**
 * Clusters with something slow or cut in them, while nothing dies: on one cluster level after
 * level, each undone before the next.
 *
 * @param cells where; a level that does not apply to a cell is left out
 * @param levels what is wrong, each once
 * @param length of a level, but of a cut link, which says its own; the time without it that it is
 *     compared with is half of that
 * @param clusters fresh clusters of each cell, 1 or more, each with all levels
 * @param ratePerSecond appends a second during all of it
 */
public record SlowPlan(
    List<Cell> cells, List<SlowLevel> levels, Duration length, int clusters, double ratePerSecond) {
  public SlowPlan {
    cells = List.copyOf(cells);
    levels = List.copyOf(levels);
    if (clusters < 1 || length.toMillis() < 1) {
      throw new IllegalArgumentException(
          "clusters and length are 1 or more, not " + clusters + " and " + length);
    }
  }
}
