package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.JvmPauses;
import io.rvi.bench.finding.LoadConditions;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.ProcessorUse;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.report.Columns;
import java.util.List;
import java.util.Optional;

/**
 * The CPU time per operation in one cell, measured under the open-loop load.
 *
 * @param perSecond the load's rate; a lower rate spreads the nodes' idle CPU time over fewer
 *     operations
 * @param nodes the CPU time of all nodes per operation
 * @param client the CPU time of the sending process per operation, including the client's threads
 * @param waited how long threads of the nodes waited for a processor, as a multiple of the time
 *     that they ran
 */
record ProcessorRow(String cell, double perSecond, Figure nodes, Figure client, Figure waited) {
  private static final double NS_PER_US = 1e3;
  private static final String TIME = "us";

  /** Returns one row for each cell whose CPU time was counted, or whose nodes shared a JVM. */
  static List<ProcessorRow> of(Plan plan, Findings findings) {
    LoadFigures figures = new LoadFigures(plan);
    return plan.cells().stream()
        .flatMap(cell -> ofCell(plan, findings, cell, figures).stream())
        .toList();
  }

  private static Optional<ProcessorRow> ofCell(
      Plan plan, Findings findings, Cell cell, LoadFigures figures) {
    if (Pairing.isInOneJvm(plan) && !findings.loads(cell.name()).isEmpty()) {
      String why = "nodes and client share one JVM; set latencyInOneJvm=false";
      Figure time = Figure.missing(TIME, why);
      return Optional.of(
          new ProcessorRow(
              cell.name(), plan.loadSpec().ratePerSecond(), time, time, Figure.missing("x", why)));
    }
    List<Load> loads = counted(plan, findings, cell);
    return loads.isEmpty() ? Optional.empty() : Optional.of(row(cell.name(), loads, figures));
  }

  private static List<Load> counted(Plan plan, Findings findings, Cell cell) {
    return CellFilter.found(findings, cell, CellFinding::load).stream()
        .map(load -> Load.of(plan, load))
        .filter(load -> load.operations > 0 && load.nodesRanNs > 0)
        .toList();
  }

  private static ProcessorRow row(String cell, List<Load> loads, LoadFigures figures) {
    return new ProcessorRow(
        cell,
        loads.get(0).perSecond,
        figures.median(loads, load -> load.nodesRanNs / NS_PER_US / load.operations, TIME),
        figures.median(loads, load -> load.clientRanNs / NS_PER_US / load.operations, TIME),
        figures.median(loads, load -> (double) load.nodesWaitedNs / load.nodesRanNs, "x"));
  }

  static Columns<ProcessorRow> columns() {
    Columns<ProcessorRow> c = new Columns<>(row -> "cost/" + row.cell() + "/processor.");
    c.show("cell", ProcessorRow::cell);
    c.show("offered", row -> Math.round(row.perSecond()) + "/s");
    c.show("nodes", ProcessorRow::nodes)
        .cite("nodes.measured")
        .means("CPU time of the replicas' processes per committed append.");
    c.show("client", ProcessorRow::client)
        .cite("client.measured")
        .means("CPU time of the sending process per committed append.");
    c.show("waited", ProcessorRow::waited)
        .cite("waited.measured")
        .means("Time that node threads waited for a CPU, relative to the time they ran.");
    return c;
  }

  /**
   * The operation count and the CPU times of one repetition. A repetition is left out of the table
   * if it has no operations or the kernel counted no CPU time for the nodes.
   */
  private record Load(
      double perSecond, double operations, long nodesRanNs, long nodesWaitedNs, long clientRanNs) {
    static Load of(Plan plan, LoadFinding load) {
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
      double committed = load.counts().of(Outcome.COMMITTED);
      if (Rules.of(plan).correctsCpuForLeadIn() && conditions != null) {
        // Scale the operation count to the time in which CPU use was sampled. Sampling starts
        // during each round's lead-in, whose operations are not counted.
        committed *= (double) conditions.measuredNs() / plan.loadSpec().measured().toNanos();
      }
      return new Load(load.targetPerSecond(), committed, ran, waited, client);
    }
  }
}
