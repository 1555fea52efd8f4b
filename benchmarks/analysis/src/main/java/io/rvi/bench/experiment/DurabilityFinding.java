package io.rvi.bench.experiment;

import io.rvi.api.NodeId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one durability trial showed.
 *
 * @param cell the cell's name
 * @param event what happened
 * @param fork which trial of the event in the cell, from 0
 * @param seed of every choice in it
 * @param trial what it showed; null when it failed
 * @param failure why it shows nothing, one line; null when it does
 */
public record DurabilityFinding(
    String cell,
    DurabilityEvent event,
    int fork,
    long seed,
    @Nullable Trial trial,
    @Nullable String failure) {
  /** The directory of its raw files, under {@code raw/}. */
  public String directory() {
    return Step.DurabilityStep.name(cell, event);
  }

  /**
   * A trial that was carried through. Lost and unavailable are apart: a lost record is nowhere, or
   * was replaced; an unavailable one was not served when the trial ended and is on some disk.
   *
   * @param acknowledging the replicas that were up when the last records were acknowledged, their
   *     leader first
   * @param victims who lost power, or died where nobody did
   * @param proofs how it is known that each fault landed
   * @param acked records acknowledged, those after the restarts among them
   * @param heldByVictims how many of these each victim's disk held afterwards, before anybody
   *     started; -1 where its log could not be read
   * @param servedWithoutRest whether appends were acknowledged before the last replicas came back;
   *     null where all came back at once
   * @param served whether the log was read to its end when all had come back
   * @param outageMs from the fault, the restarts among it, to the first acknowledgement; null when
   *     there was none in time
   * @param audit the checker's verdict
   * @param countedLost acknowledged records that were found missing by comparing payloads, apart
   *     from the checker
   * @param nodesCountLost the records that replicas said they cut though they knew that they were
   *     committed; null where no unclean election is allowed, and where nodes keep no log of their
   *     own
   * @param nodesCountCut the records that they said they cut, those among them: no more than these
   *     are lost; null likewise
   * @param remarks what else was seen, such as a replica that refused to start
   * @param lostSeconds from sending the first lost record to acknowledging the last, 0 if none was
   *     lost; null unless power was cut, and in bundles older than rules version 5
   * @param heldBefore the records that each victim reported holding shortly before it lost power,
   *     all of them acknowledged; empty if none lost power, and before rules version 11
   * @param resumedMs from the start of the restart that let writes resume to the first
   *     acknowledgement; null when there was none, and before rules version 11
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
    /**
     * A trial without the victims' logs before the fault and the time that writes took to resume.
     */
    public Trial(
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
        @Nullable Double lostSeconds) {
      this(
          acknowledging,
          victims,
          proofs,
          acked,
          heldByVictims,
          servedWithoutRest,
          served,
          outageMs,
          audit,
          countedLost,
          nodesCountLost,
          nodesCountCut,
          remarks,
          lostSeconds,
          Map.of(),
          null);
    }

    /** A trial without the seconds of writes lost. */
    public Trial(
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
        List<String> remarks) {
      this(
          acknowledging,
          victims,
          proofs,
          acked,
          heldByVictims,
          servedWithoutRest,
          served,
          outageMs,
          audit,
          countedLost,
          nodesCountLost,
          nodesCountCut,
          remarks,
          null);
    }

    public Trial {
      acknowledging = List.copyOf(acknowledging);
      victims = List.copyOf(victims);
      proofs = List.copyOf(proofs);
      heldByVictims = Map.copyOf(heldByVictims);
      remarks = List.copyOf(remarks);
      // Older bundles lack it.
      heldBefore = heldBefore == null ? Map.of() : Map.copyOf(heldBefore);
    }

    /** Whether checker, the count of payloads and, where they say anything, nodes agree. */
    public boolean countsAgree() {
      boolean nodesAgree =
          nodesCountLost == null
              || nodesCountCut == null
              || (nodesCountLost <= countedLost && countedLost <= nodesCountCut);
      return audit.lost() == countedLost && nodesAgree;
    }
  }
}
