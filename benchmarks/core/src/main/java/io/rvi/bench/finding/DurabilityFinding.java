package io.rvi.bench.finding;

import io.rvi.api.NodeId;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.Step;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The results of one durability trial.
 *
 * @param fork the index among the cell's trials of this event, from 0
 * @param trial the results; null if the trial failed
 * @param failure one line that says why it failed; otherwise null
 */
public record DurabilityFinding(
    String cell,
    DurabilityEvent event,
    int fork,
    long seed,
    @Nullable Trial trial,
    @Nullable String failure) {
  /** Returns the directory of this trial's raw files, under {@code raw/}. */
  public String directory() {
    return Step.DurabilityStep.name(cell, event);
  }

  /**
   * A completed trial. A lost record is on no disk or was overwritten. An unavailable record is on
   * some disk, but could not be read when the trial ended.
   *
   * @param acknowledging the replicas that were up when the last records were acknowledged, their
   *     leader first
   * @param victims the nodes that lost power or, in an event without power loss, crashed
   * @param proofs the evidence that each fault took effect
   * @param acked all acknowledged records, including those after the restarts
   * @param heldByVictims how many acknowledged records each victim's disk held before any restart;
   *     -1 if its log was unreadable
   * @param servedWithoutRest whether appends were acknowledged before the last replicas came back;
   *     null if all came back at once
   * @param served whether the log was read to its end when all had come back
   * @param outageMs from the fault to the first acknowledgement, including the restarts; null if
   *     none came in time
   * @param audit the checker's verdict
   * @param countedLost lost records as counted by comparing payloads, independently of the checker
   * @param nodesCountLost the records that replicas reported truncating although they knew them to
   *     be committed; null without unclean elections, or if nodes have no log file of their own
   * @param nodesCountCut all records that replicas reported truncating, which is an upper bound on
   *     the loss; null if {@code nodesCountLost} is null
   * @param remarks other observations, such as a replica that refused to start
   * @param lostSeconds the time from sending the first lost record to acknowledging the last one,
   *     or 0 if none was lost. It is null if power was not cut, and in bundles older than rules
   *     version 5
   * @param heldBefore the number of records that each victim reported holding shortly before it
   *     lost power. All of those records were acknowledged. The map is empty if no node lost power,
   *     and before rules version 11
   * @param resumedMs the time until the first acknowledgement, counted from the start of the
   *     restart that let writes resume. It is null if there was none, and before rules version 11
   */
  public record Trial(
      List<NodeId> acknowledging,
      List<NodeId> victims,
      List<String> proofs,
      long acked,
      Map<String, Long> heldByVictims,
      @Nullable Boolean servedWithoutRest,
      boolean served,
      @Nullable Long outageMs,
      AckAudit audit,
      long countedLost,
      @Nullable Long nodesCountLost,
      @Nullable Long nodesCountCut,
      List<String> remarks,
      @Nullable Double lostSeconds,
      Map<String, Long> heldBefore,
      @Nullable Long resumedMs) {

    public Trial {
      acknowledging = List.copyOf(acknowledging);
      victims = List.copyOf(victims);
      proofs = List.copyOf(proofs);
      heldByVictims = Map.copyOf(heldByVictims);
      remarks = List.copyOf(remarks);
      // Older bundles do not store heldBefore.
      heldBefore = heldBefore == null ? Map.of() : Map.copyOf(heldBefore);
    }

    /** Whether the checker, the payload comparison and any reports of the nodes agree. */
    public boolean countsAgree() {
      boolean nodesAgree =
          nodesCountLost == null
              || nodesCountCut == null
              || (nodesCountLost <= countedLost && countedLost <= nodesCountCut);
      return audit.lost() == countedLost && nodesAgree;
    }
  }
}
