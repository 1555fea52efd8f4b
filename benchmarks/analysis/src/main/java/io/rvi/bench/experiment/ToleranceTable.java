package io.rvi.bench.experiment;

import io.rvi.bench.internal.experiments.tolerance.analysis.ToleranceTables;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Failures tolerated, measured beside what theory promises. Follows from plan and findings alone.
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
   * @param backend the backend's name
   * @param replicas n
   * @param minInSync m; 1 where the backend has no such setting
   * @param ackSet the fewest replicas that may acknowledge a record
   * @param writesResume W
   * @param permanentLoss L
   * @param permanentLossFull L_full
   * @param writesPlusLoss W + L as measured; null unless both are
   * @param identity whether that is n - 1; null unless both are measured
   * @param crashTrials crash-and-restart trials, in none of which may a record be lost
   * @param lossTrials trials of permanent loss
   * @param lost acked records lost in crash-and-restart trials
   * @param brokenTrials trials of either kind in which a promise was broken
   * @param brokenShareMax95 with no broken trial: the upper 95 % bound on their share; else null
   * @param servedAtLimit trials in which the replicas left after theory's L losses served all of it
   * @param revivedAtLimit trials in which that was tried: the others hold the records on disk alone
   * @param lostAtLimit records that those replicas, once they served, did not have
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
