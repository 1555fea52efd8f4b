package io.rvi.bench.plan;

import java.time.Duration;
import java.util.List;

/**
 * The slowdowns to measure. They share a cluster, and each is healed before the next.
 *
 * @param cells the cells to test; each skips the slowdowns that do not apply to it
 * @param levels the slowdowns, without duplicates
 * @param length how long each slowdown lasts, except a cut link, which has its own length. A
 *     slowdown is compared with an undisturbed period half as long
 * @param clusters the number of fresh clusters per cell, 1 or more. Each cluster runs all slowdowns
 * @param ratePerSecond the append rate throughout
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
