package io.rvi.bench.experiment;

import io.rvi.bench.internal.experiments.outage.analysis.OutageTables;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How long writes stopped after each class of events, over all trials of a cell. Intervals resample
 * the clusters that trials share, and then their trials. Follows from plan and findings alone.
 *
 * @param rows by cell, then by class of events
 */
public record OutageTable(List<Row> rows) {

  public OutageTable {
    rows = List.copyOf(rows);
  }

  /**
   * One class of events in one cell. Times are in milliseconds.
   *
   * @param cell the cell's name
   * @param event the class
   * @param detectionMs the failure detection that the backend was set to
   * @param trials that count
   * @param voids trials that do not count
   * @param resumed trials in which writes resumed before the event was undone
   * @param outage the median of the longest gap between acknowledgements, from the last one before
   *     the event on; at least that where half or more did not resume
   * @param longest the longest of them
   * @param detections the median as a multiple of the failure detection
   * @param longOnes outages above three times the failure detection, those that did not end among
   *     them
   * @param back the median time from the event until response times were in their band again
   * @param toEpoch the median time from the event until a replica was seen to know of a later
   *     epoch: detection, and for a majority the candidate's decision
   * @param toLeader the median time from there until a leader of a later epoch was seen
   * @param toAck the median time from there to the first acknowledgement: the client's rediscovery
   *     and the first commit; 0 where the acknowledgement was seen before the leader was
   */
  public record Row(
      String cell,
      OutageEvent event,
      long detectionMs,
      int trials,
      int voids,
      int resumed,
      Figure outage,
      Figure longest,
      Figure detections,
      int longOnes,
      Figure back,
      Figure toEpoch,
      Figure toLeader,
      Figure toAck) {}

  /**
   * The table of a run.
   *
   * @deprecated use {@code Derived.of}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The target is not API.
  public static OutageTable of(Plan plan, Findings findings) {
    return OutageTables.of(plan, findings);
  }

  /** The row of an event in a cell; null if it had no trials. */
  public @Nullable Row row(String cell, OutageEvent event) {
    return rows.stream()
        .filter(row -> row.cell().equals(cell) && row.event() == event)
        .findFirst()
        .orElse(null);
  }
}
