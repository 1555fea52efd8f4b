package io.rvi.bench.experiment;

import io.rvi.bench.internal.experiments.latency.analysis.ResourceTables;
import java.util.List;

/**
 * What each cell stored and sent for a byte of payload, beside the copies that it keeps.
 *
 * @param rows one for each cell that was counted
 */
public record BytesTable(List<Row> rows) {

  public BytesTable {
    rows = List.copyOf(rows);
  }

  /**
   * One cell.
   *
   * @param replicas copies that it keeps, and one more than its leader sends
   * @param stored bytes on all disks for a byte of payload
   * @param sent bytes between nodes for a byte of payload
   */
  public record Row(String cell, int replicas, Figure stored, Figure sent) {}

  /**
   * The table of a run.
   *
   * @deprecated use {@code Derived.of}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The target is not API.
  public static BytesTable of(Plan plan, Findings findings) {
    return ResourceTables.bytes(plan, findings);
  }
}
