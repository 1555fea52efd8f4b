package io.rvi.bench.experiment;

import io.rvi.bench.internal.experiments.latency.analysis.ResourceTables;
import java.util.List;

/**
 * What each cell took of the processors for an operation of its open loop.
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
   * @param perSecond the rate that it was loaded at: an idle node takes processor time too, which a
   *     lower rate has fewer operations to spread over
   * @param nodes processor time of all nodes for an operation
   * @param client that of the process which sends, its client's threads among others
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
  @SuppressWarnings("InlineMeSuggester") // The target is not API.
  public static ProcessorTable of(Plan plan, Findings findings) {
    return ResourceTables.cpu(plan, findings);
  }
}
