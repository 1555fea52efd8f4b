package io.rvi.bench.experiment;

import io.rvi.bench.internal.analysis.LoadFigures;
import io.rvi.bench.load.Outcome;
import java.util.List;

/**
 * What each cell took of the processors for an operation of its open loop.
 *
 * @param rows one for each cell whose nodes are processes
 */
public record ProcessorTable(List<Row> rows) {
  private static final double NS_PER_US = 1e3;
  private static final String TIME = "us";

  /** Copies the list. */
  public ProcessorTable {
    rows = List.copyOf(rows);
  }

  /**
   * One cell.
   *
   * @param cell its name
   * @param perSecond the rate that it was loaded at: an idle node takes processor time too, which a
   *     lower rate has fewer operations to spread over
   * @param nodes processor time of all nodes for an operation
   * @param client that of the process which sends, its client's threads among others
   * @param waited how long threads of the nodes waited for a processor, as a multiple of the time
   *     that they ran
   */
  public record Row(String cell, double perSecond, Figure nodes, Figure client, Figure waited) {}

  /** The table. */
  public static ProcessorTable of(Plan plan, Findings findings) {
    LoadFigures figures = new LoadFigures(plan);
    return new ProcessorTable(
        plan.cells().stream()
            .filter(cell -> !counted(findings, cell).isEmpty())
            .map(cell -> row(cell.name(), counted(findings, cell), figures))
            .toList());
  }

  private static List<Load> counted(Findings findings, Cell cell) {
    return findings.of(cell, CellFinding::load).stream()
        .map(Load::of)
        .filter(load -> load.operations > 0 && load.nodesRanNs > 0)
        .toList();
  }

  private static Row row(String cell, List<Load> loads, LoadFigures figures) {
    return new Row(
        cell,
        loads.get(0).perSecond,
        figures.median(loads, load -> load.nodesRanNs / NS_PER_US / load.operations, TIME),
        figures.median(loads, load -> load.clientRanNs / NS_PER_US / load.operations, TIME),
        figures.median(loads, load -> (double) load.nodesWaitedNs / load.nodesRanNs, "x"));
  }

  /** One repetition; without operations where the kernel counted nothing. */
  private record Load(
      double perSecond, long operations, long nodesRanNs, long nodesWaitedNs, long clientRanNs) {
    static Load of(LoadFinding load) {
      LoadConditions conditions = load.conditions();
      List<ProcessorUse> uses = conditions == null ? null : conditions.processors();
      long ran = 0;
      long waited = 0;
      long client = 0;
      for (ProcessorUse use : uses == null ? List.<ProcessorUse>of() : uses) {
        if (use.process().equals(JvmPauses.HARNESS)) {
          client += use.ranNs();
        } else {
          ran += use.ranNs();
          waited += use.waitedNs();
        }
      }
      long committed = load.counts().of(Outcome.COMMITTED);
      return new Load(load.targetPerSecond(), committed, ran, waited, client);
    }
  }
}
