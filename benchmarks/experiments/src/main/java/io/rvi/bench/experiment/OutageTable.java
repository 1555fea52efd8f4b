package io.rvi.bench.experiment;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How long writes stopped after each type of event, over all trials of a cell. The intervals are
 * computed by resampling first the clusters and then their trials. The table is derived only from
 * the plan and the findings.
 *
 * @param rows by cell, then by event type
 */
public record OutageTable(List<Row> rows) {

  public OutageTable {
    rows = List.copyOf(rows);
  }

  /**
   * The results of one event type in one cell. Times are in milliseconds.
   *
   * @param detectionMs the backend's configured failure detection time
   * @param trials the number of valid trials
   * @param voids the number of invalid trials, which the figures leave out
   * @param resumed the number of trials in which writes resumed before the event was undone
   * @param outage the median outage. A trial's outage is its longest gap between acknowledgements,
   *     starting from the last acknowledgement before the event. The median is a lower bound if
   *     writes did not resume in half or more of the trials.
   * @param longest the longest outage
   * @param detections the median outage as a multiple of the failure detection time
   * @param longOnes the number of outages longer than three times the failure detection time,
   *     including those that did not end
   * @param back the median time from the event until response times had recovered
   * @param toEpoch the median time from the event until a replica reported a later epoch. This
   *     covers detection and, in a majority protocol, the decision to stand for election.
   * @param toLeader the median time from the report of a later epoch until a leader of a later
   *     epoch was seen
   * @param toAck the median time from seeing that leader until the first acknowledgement. This
   *     covers the client's discovery of the leader and the first commit. It is 0 if the
   *     acknowledgement was seen first.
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

  /** The row of an event in a cell; null if it had no trials. */
  public @Nullable Row row(String cell, OutageEvent event) {
    return rows.stream()
        .filter(row -> row.cell().equals(cell) && row.event() == event)
        .findFirst()
        .orElse(null);
  }
}
