package io.rvi.bench.plan;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The plan for trials that measure how much data is lost to power losses and unsafe settings. Each
 * trial runs on its own cluster.
 *
 * @param cells the cells to test; each skips the events that do not apply to it
 * @param events the events to inject, without duplicates
 * @param trials the number of trials of each event in each cell, 1 or more
 * @param records the number of records written in each of two phases: first with all replicas up,
 *     and then with only the event's acknowledging replicas up
 * @param writeBack the write-back period of the page cache; null if no trial waits for write-back,
 *     and in plans older than rules version 5
 */
public record DurabilityPlan(
    List<Cell> cells,
    List<DurabilityEvent> events,
    int trials,
    int records,
    @Nullable WriteBack writeBack) {
  /**
   * How long a write can stay in the page cache.
   *
   * @param simulated whether the harness, rather than the kernel, flushes the disks after that time
   */
  public record WriteBack(Duration period, boolean simulated) {}

  public DurabilityPlan {
    cells = List.copyOf(cells);
    events = List.copyOf(events);
    if (trials < 1 || records < 1) {
      throw new IllegalArgumentException(
          "trials and records are 1 or more, not " + trials + " and " + records);
    }
  }
}
