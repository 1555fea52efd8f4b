package io.rvi.bench.experiment;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The effects of slow followers, pauses and a cut link, over all clusters of a cell. It is derived
 * only from the plan and the findings.
 *
 * @param rows sorted by cell in the plan's order, and then by slowdown
 */
public record SlowTable(List<Row> rows) {

  public SlowTable {
    rows = List.copyOf(rows);
  }

  /**
   * One slowdown in one cell, over its clusters. Times are medians in milliseconds, from an
   * append's intended start to its acknowledgement. Counts cover the slowdown in all trials.
   *
   * @param trials valid trials
   * @param voids trials that do not count
   * @param addedRoundTripMs the delay injected into a round trip to a slow follower
   * @param p50Settled the median after the slowdown has lasted for one failure detection time
   * @param kept the rate of acknowledgements during the slowdown, as a fraction of the rate before
   *     it
   * @param ackedSettled the share of appends that were acknowledged in the worst trial, counted
   *     once the slowdown has lasted for one failure detection time; null without trials
   * @param evictions how often a replica left the in-sync set; 0 for a majority protocol such as
   *     Raft, whose voters are fixed
   * @param returns how often a replica rejoined it
   * @param leaderChangesMost the most leader changes in one trial
   * @param epochs the growth of the leader epoch
   * @param watchedS the total observation time in seconds
   */
  public record Row(
      String cell,
      SlowLevel level,
      int trials,
      int voids,
      long addedRoundTripMs,
      Figure p50Before,
      Figure p50During,
      Figure p50Settled,
      Figure p99Before,
      Figure p99During,
      Figure kept,
      @Nullable Double ackedSettled,
      int evictions,
      int returns,
      int leaderChanges,
      int leaderChangesMost,
      long epochs,
      double watchedS) {}
}
