package io.rvi.bench.experiment;

import io.rvi.bench.experiment.DurabilityEvent.Promise;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data lost to power losses and unsafe settings, compared with the guarantees. It is derived
 * only from the plan and the findings.
 *
 * @param rows by cell, in the plan's order, then by event
 */
public record DurabilityTable(List<Row> rows) {
  public DurabilityTable {
    rows = List.copyOf(rows);
  }

  /**
   * The results of all trials of one event in one cell. In some events, a few replicas restart
   * first, and the rest come back later.
   *
   * @param trials the number of completed trials
   * @param voids the trials that did not complete
   * @param acked the records acknowledged before the fault, in all trials
   * @param lost the acknowledged records that the history checker found to be lost
   * @param lostMost the largest loss in one trial
   * @param losing the trials that lost a record
   * @param countedLost the lost records as counted by comparing payloads, without the checker
   * @param nodesCountLost a lower bound on the lost records, from the truncations that nodes
   *     reported; null if there were no reports
   * @param nodesCountCut the corresponding upper bound
   * @param disagreeing the trials in which these counts of lost records disagree
   * @param unavailable the records that ended up neither readable nor known to be lost
   * @param served the trials in which the log was read to its end after all replicas had restarted
   * @param resumed the trials in which an append was acknowledged after the fault
   * @param servedWithoutRest the trials in which writes resumed before the last replicas came back
   * @param triedWithoutRest the trials that tested for writes before the last replicas came back
   * @param outageMs the median time from the fault to the first acknowledgement; null if there was
   *     none
   * @param broken the trials that violated the guarantee
   * @param losingShareMax95 if nothing was lost, the upper 95% bound on the share of trials that
   *     lose records
   */
  public record Row(
      String cell,
      String backend,
      String flush,
      DurabilityEvent event,
      Promise promise,
      int trials,
      int voids,
      long acked,
      long lost,
      long lostMost,
      int losing,
      long countedLost,
      @Nullable Long nodesCountLost,
      @Nullable Long nodesCountCut,
      int disagreeing,
      long unavailable,
      int served,
      int resumed,
      int servedWithoutRest,
      int triedWithoutRest,
      @Nullable Double outageMs,
      int broken,
      @Nullable Double losingShareMax95) {
    /**
     * Whether the checker, the payload comparison and the nodes agree on the number of lost records
     * in every trial.
     */
    public boolean countsAgree() {
      return disagreeing == 0;
    }
  }
}
