package io.rvi.bench.experiment;

import io.rvi.bench.internal.experiments.outage.OutageTables;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How long writes stopped after each type of event, over all trials of a cell. Intervals resample
 * clusters first and then their trials. It is derived only from the plan and the findings.
 *
 * @param rows by cell, then by event type
 */
public record OutageTable(List<Row> rows) {

  public OutageTable {
    rows = List.copyOf(rows);
  }

  /**
   * One class of events in one cell. Times are in milliseconds.
   *
   * @param detectionMs the backend's configured failure detection time
   * @param trials valid trials
   * @param voids trials that do not count
   * @param resumed trials in which writes resumed before the event was undone
   * @param outage the median of each trial's longest gap between acknowledgements, starting from
   *     the last one before the event; a lower bound if half or more did not resume
   * @param longest the longest such gap
   * @param detections the median as a multiple of the failure detection
   * @param longOnes the number of outages above three failure detection times, including those that
   *     did not end
   * @param back the median time from the event until response times had recovered
   * @param toEpoch the median time from the event until a replica reported a later epoch, which
   *     covers detection and, in a majority protocol, the decision to stand for election
   * @param toLeader the median time from there until a leader of a later epoch was seen
   * @param toAck the median time from there to the first acknowledgement: the client's rediscovery
   *     and the first commit; 0 if the acknowledgement was seen before the leader was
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
  @SuppressWarnings("InlineMeSuggester") // The callee is internal.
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
