package io.rvi.bench.experiment;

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
}
