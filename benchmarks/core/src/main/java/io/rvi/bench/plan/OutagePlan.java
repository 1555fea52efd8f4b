package io.rvi.bench.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outages to measure. Events share a cluster, and each is healed before the next.
 *
 * @param ratePerSecond the append rate, which determines the resolution of an outage
 * @param events the events to inject; null for all kinds
 */
public record OutagePlan(
    List<Scope> cells, double ratePerSecond, @Nullable List<OutageEvent> events) {
  public OutagePlan {
    cells = List.copyOf(cells);
    events = events == null ? null : List.copyOf(events);
  }

  /**
   * The outage trials of one cell. A cell may have a second scope, which tests other events on
   * additional clusters and gives each of those events the full number of trials.
   *
   * @param clusters the number of fresh clusters, 1 or more; trials are spread over them
   * @param trials the number of trials per applicable kind of event, over all clusters, 1 or more.
   *     A cell's first scope has exceptions. The fault-free control, {@code LEADER_CUT_OFF}, {@code
   *     ZOOKEEPER_SERVER_LOST} and {@code ROLLING_RESTART} get a third as many trials. {@code
   *     QUORUM_AND_FOLLOWER_LOST} gets at most three per cluster
   * @param events a subset of the plan's events; null for all of them
   */
  public record Scope(Cell cell, int clusters, int trials, @Nullable List<OutageEvent> events) {
    public Scope {
      events = events == null ? null : List.copyOf(events);
      if (clusters < 1 || trials < clusters) {
        throw new IllegalArgumentException(
            trials + " trials cannot be spread over " + clusters + " clusters");
      }
    }
  }
}
