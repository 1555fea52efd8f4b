package io.rvi.bench.experiment;

import java.util.List;

/**
 * The CPU time per operation in each cell, measured under the open-loop load.
 *
 * @param rows one row for each cell whose nodes are separate processes
 */
public record ProcessorTable(List<Row> rows) {

  public ProcessorTable {
    rows = List.copyOf(rows);
  }

  /**
   * The CPU use of one cell.
   *
   * @param perSecond the load's rate; a lower rate spreads the nodes' idle CPU time over fewer
   *     operations
   * @param nodes the CPU time of all nodes per operation
   * @param client the CPU time of the sending process per operation, including the client's threads
   * @param waited how long threads of the nodes waited for a processor, as a multiple of the time
   *     that they ran
   */
  public record Row(String cell, double perSecond, Figure nodes, Figure client, Figure waited) {}
}
