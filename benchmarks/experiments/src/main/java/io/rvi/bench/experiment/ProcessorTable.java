package io.rvi.bench.experiment;

import io.rvi.bench.internal.experiments.latency.ResourceTables;
import java.util.List;

/**
 * Each cell's CPU time per operation of its open loop.
 *
 * @param rows one for each cell whose nodes are processes
 */
public record ProcessorTable(List<Row> rows) {

  public ProcessorTable {
    rows = List.copyOf(rows);
  }

  /**
   * One cell.
   *
   * @param perSecond the load's rate; a lower rate spreads the nodes' idle CPU time over fewer
   *     operations
   * @param nodes the CPU time of all nodes per operation
   * @param client the CPU time of the sending process per operation, including the client's threads
   * @param waited how long threads of the nodes waited for a processor, as a multiple of the time
   *     that they ran
   */
  public record Row(String cell, double perSecond, Figure nodes, Figure client, Figure waited) {}

  /**
   * The table of a run.
   *
   * @deprecated use {@code Derived.of}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The callee is internal.
  public static ProcessorTable of(Plan plan, Findings findings) {
    return ResourceTables.cpu(plan, findings);
  }
}
