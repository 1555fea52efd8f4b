package io.rvi.bench.experiment;

import io.rvi.bench.analysis.internal.SlowTables;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What slow followers, pauses and a cut link did, over all clusters of a cell. Follows from plan
 * and findings alone.
 *
 * @param rows by cell, in the plan's order, then by level
 */
public record SlowTable(List<Row> rows) {

  public SlowTable {
    rows = List.copyOf(rows);
  }

  /**
   * One level in one cell, over its clusters. Times are medians in milliseconds, from the intended
   * start of an append to its acknowledgement.
   *
   * @param cell the cell's name
   * @param trials that count
   * @param voids that do not
   * @param addedRoundTripMs what a round trip to a slow follower takes more, by injection
   * @param p50Before the median before it
   * @param p50During the median during it
   * @param p50Settled the median from one failure detection after its begin on
   * @param p99Before the 99th percentile before it
   * @param p99During and during it
   * @param kept acknowledgements a second during it, in parts of those before it
   * @param ackedSettled the least share, of all trials, of the appends from one failure detection
   *     after its begin on that were acknowledged; null without a trial
   * @param evictions replicas that left the in-sync set during it, of all trials; of a majority,
   *     whose voters do not change, 0
   * @param returns replicas that came back during it
   * @param leaderChanges of all trials, during it
   * @param leaderChangesMost in one trial
   * @param epochs by how much the leader epoch rose, of all trials
   * @param watchedS for how long, in seconds, of all trials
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

  /**
   * The table of a run.
   *
   * @deprecated use {@code Derived.of}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The target is not API.
  public static SlowTable of(Plan plan, Findings findings) {
    return SlowTables.of(plan, findings);
  }
}
