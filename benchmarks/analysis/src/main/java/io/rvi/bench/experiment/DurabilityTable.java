package io.rvi.bench.experiment;

import io.rvi.bench.experiment.DurabilityEvent.Promise;
import io.rvi.bench.internal.experiments.durability.analysis.DurabilityTables;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What power losses and unsafe settings took, beside what is promised. Follows from plan and
 * findings alone.
 *
 * @param rows by cell, in the plan's order, then by event
 */
public record DurabilityTable(List<Row> rows) {
  public DurabilityTable {
    rows = List.copyOf(rows);
  }

  /**
   * One event in one cell, over its trials.
   *
   * @param cell the cell's name
   * @param backend the backend's name
   * @param flush the flush class
   * @param event what happened
   * @param promise what is promised of acknowledged records
   * @param trials that were carried through
   * @param voids that were not
   * @param acked records acknowledged before the fault, in all trials
   * @param lost of these, by the checker
   * @param lostMost in one trial
   * @param losing trials with a record lost
   * @param countedLost by comparing payloads
   * @param nodesCountLost at the least, by what nodes said they cut; null where none was said or
   *     kept
   * @param nodesCountCut at the most, likewise
   * @param disagreeing trials in which the counts differ
   * @param unavailable neither served nor known to be lost, in the end
   * @param served trials in which the log was read to its end once all had come back
   * @param resumed trials in which an append was acknowledged afterwards
   * @param servedWithoutRest trials in which one was before the last replicas came back
   * @param triedWithoutRest trials in which that was tried
   * @param outageMs the median time to the first acknowledgement; null when there was none
   * @param broken trials in which what is promised was broken
   * @param losingShareMax95 with no loss: the upper 95 % bound on the share of such trials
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
    /** Whether in every trial the checker's count is that of the payloads and fits the nodes'. */
    public boolean countsAgree() {
      return disagreeing == 0;
    }
  }

  /**
   * The table of a run.
   *
   * @deprecated use {@code Derived.of}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The target is not API.
  public static DurabilityTable of(Plan plan, Findings findings) {
    return DurabilityTables.of(plan, findings);
  }
}
