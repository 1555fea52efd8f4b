package io.rvi.bench.experiment;

import io.rvi.bench.internal.experiments.latency.ResourceTables;
import java.util.List;

/**
 * The bytes that each cell stored and sent per byte of payload.
 *
 * @param rows one for each cell that was counted
 */
public record BytesTable(List<Row> rows) {

  public BytesTable {
    rows = List.copyOf(rows);
  }

  /**
   * The byte counts of one cell.
   *
   * @param replicas the number of copies kept, which is one more than the leader sends
   * @param stored bytes on all disks per byte of payload
   * @param sent bytes sent between nodes per byte of payload
   */
  public record Row(String cell, int replicas, Figure stored, Figure sent) {}

  /**
   * Builds the table for a run.
   *
   * @deprecated use {@code Derived.of}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // Inlining would expose an internal class.
  public static BytesTable of(Plan plan, Findings findings) {
    return ResourceTables.bytes(plan, findings);
  }
}
