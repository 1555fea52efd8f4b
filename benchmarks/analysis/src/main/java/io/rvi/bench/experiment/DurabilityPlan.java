package io.rvi.bench.experiment;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Trials of what power losses and unsafe settings take, each on a cluster of its own.
 *
 * @param cells where; an event of a cell that it does not apply to is left out
 * @param events which, each once
 * @param trials of each event in each cell, 1 or more
 * @param records acknowledged while all replicas are up, and as many again by those that count
 * @param writeBack null if no trial waits for it, and in plans older than rules version 5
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
   * @param simulated whether the harness flushes the disks after that time, instead of the kernel
   */
  public record WriteBack(Duration period, boolean simulated) {}

  /** Trials that cut the power without waiting for write-back. */
  public DurabilityPlan(List<Cell> cells, List<DurabilityEvent> events, int trials, int records) {
    this(cells, events, trials, records, null);
  }

  public DurabilityPlan {
    cells = List.copyOf(cells);
    events = List.copyOf(events);
    if (trials < 1 || records < 1) {
      throw new IllegalArgumentException(
          "trials and records are 1 or more, not " + trials + " and " + records);
    }
  }
}
