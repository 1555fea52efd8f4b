package io.rvi.bench.experiment;

import io.rvi.bench.internal.experiments.tolerance.ToleranceTables;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The failures survived, in trials and in theory. It is derived only from the plan and findings.
 *
 * @param rows one for each cell with crashes, in the plan's order
 */
public record ToleranceTable(List<Row> rows) {
  public ToleranceTable {
    rows = List.copyOf(rows);
  }

  /**
   * One cell.
   *
   * @param minInSync m; 1 where the backend has no such setting
   * @param ackSet the fewest replicas that may acknowledge a record
   * @param writesResume the crashes survived (W)
   * @param permanentLoss the disk losses survived in the worst case (L)
   * @param permanentLossFull the disk losses survived with all replicas in sync (L_full)
   * @param writesPlusLoss W + L as measured; null unless both are
   * @param identity whether that is n - 1; null unless both are measured
   * @param crashTrials crash-and-restart trials, which must not lose records
   * @param lost acked records lost in crash-and-restart trials
   * @param brokenTrials trials of either kind that violated a guarantee
   * @param brokenShareMax95 the upper 95% bound on their share if there were none; otherwise null
   * @param servedAtLimit trials in which the survivors of the predicted L losses served the whole
   *     log
   * @param revivedAtLimit trials that tested this; the others only checked the disks
   * @param lostAtLimit records missing from the log that those survivors served
   * @param servedLeftBehind trials in which the replicas that had been cut off served without the
   *     acknowledging set, which they must not
   * @param triedLeftBehind trials in which that was tried
   */
  public record Row(
      String cell,
      String backend,
      int replicas,
      int minInSync,
      int ackSet,
      DecisionTable.Tolerance writesResume,
      DecisionTable.Tolerance permanentLoss,
      DecisionTable.Tolerance permanentLossFull,
      @Nullable Integer writesPlusLoss,
      @Nullable Boolean identity,
      int crashTrials,
      int lossTrials,
      long lost,
      int brokenTrials,
      @Nullable Double brokenShareMax95,
      int servedAtLimit,
      int revivedAtLimit,
      long lostAtLimit,
      int servedLeftBehind,
      int triedLeftBehind) {}

  /**
   * The table of a run.
   *
   * @deprecated use {@code Derived.of}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The target is not API.
  public static ToleranceTable of(Plan plan, Findings findings) {
    return ToleranceTables.of(plan, findings);
  }
}
