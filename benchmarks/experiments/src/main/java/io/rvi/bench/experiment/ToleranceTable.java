package io.rvi.bench.experiment;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The number of failures that each cell survives, as measured and in theory. The table is derived
 * only from the plan and findings.
 *
 * @param rows one for each cell with crashes, in the plan's order
 */
public record ToleranceTable(List<Row> rows) {
  public ToleranceTable {
    rows = List.copyOf(rows);
  }

  /**
   * The failure tolerance of one cell.
   *
   * @param minInSync min.insync.replicas; 1 where the backend has no such setting
   * @param ackSet the fewest replicas that may acknowledge a record
   * @param writesResume the number of crashes after which writes still resume (W)
   * @param permanentLoss the disk losses survived in the worst case (L)
   * @param permanentLossFull the disk losses survived with all replicas in sync (L_full)
   * @param writesPlusLoss W + L as measured; null unless both are measured
   * @param identity whether W + L equals the replica count minus one; null unless both are measured
   * @param crashTrials the crash-and-restart trials, which must not lose records
   * @param lost the acknowledged records lost in crash-and-restart trials
   * @param brokenTrials the crash or disk-loss trials that violated a guarantee
   * @param brokenShareMax95 the upper 95% bound on the share of violating trials, if none was
   *     observed; otherwise null
   * @param servedAtLimit the trials in which the surviving replicas served the log to its end after
   *     the predicted L disk losses
   * @param revivedAtLimit the trials that tested whether those survivors serve; the other trials
   *     only checked the disks
   * @param lostAtLimit the records missing from the log that those survivors served
   * @param servedLeftBehind the trials in which the replicas that were down while records were
   *     written later served the log without the replicas that acknowledged those records. This
   *     must never happen.
   * @param triedLeftBehind the trials that tested for this case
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
}
