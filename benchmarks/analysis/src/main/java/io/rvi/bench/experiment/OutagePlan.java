package io.rvi.bench.experiment;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Outages to measure: on one cluster event after event, each healed before the next.
 *
 * @param cells where, with how many trials
 * @param ratePerSecond appends a second during all of it: outages are resolved to their spacing
 * @param events what happens; null for every class
 */
public record OutagePlan(
    List<Scope> cells, double ratePerSecond, @Nullable List<OutageEvent> events) {
  public OutagePlan {
    cells = List.copyOf(cells);
    events = events == null ? null : List.copyOf(events);
  }

  /** Outages of every class. */
  public OutagePlan(List<Scope> cells, double ratePerSecond) {
    this(cells, ratePerSecond, null);
  }

  /**
   * The trials of a cell. A second scope of the same cell adds other events on further clusters,
   * each with the full number of trials.
   *
   * @param clusters fresh clusters, 1 or more; trials are spread over them
   * @param trials of each class of events that applies, 1 or more, on all clusters together; of the
   *     control and of a leader cut off a third
   * @param events those that happen here, of the plan's; null for all of them
   */
  public record Scope(Cell cell, int clusters, int trials, @Nullable List<OutageEvent> events) {
    public Scope {
      events = events == null ? null : List.copyOf(events);
      if (clusters < 1 || trials < clusters) {
        throw new IllegalArgumentException(
            trials + " trials cannot be spread over " + clusters + " clusters");
      }
    }

    /** Trials of every class of the plan's. */
    public Scope(Cell cell, int clusters, int trials) {
      this(cell, clusters, trials, null);
    }
  }
}
