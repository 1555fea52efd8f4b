package io.rvi.bench.internal.experiments.latency;

import io.rvi.bench.experiment.BytesTable;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.JvmPauses;
import io.rvi.bench.experiment.LoadBytes;
import io.rvi.bench.experiment.LoadConditions;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.ProcessorTable;
import io.rvi.bench.experiment.ProcessorUse;
import io.rvi.bench.internal.figures.CellFilter;
import io.rvi.bench.internal.figures.LoadFigures;
import io.rvi.bench.internal.figures.Pairing;
import io.rvi.bench.internal.stored.plan.Rules;
import io.rvi.bench.load.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Summarizes the resources that each cell used under load. */
public final class ResourceTables {
  private static final String UNIT = "bytes/byte";
  private static final double NS_PER_US = 1e3;
  private static final String TIME = "us";

  private ResourceTables() {}

  /** Bytes stored and sent per payload byte. */
  public static BytesTable bytes(Plan plan, Findings findings) {
    LoadFigures figures = new LoadFigures(plan);
    return new BytesTable(
        plan.cells().stream()
            .filter(cell -> !counts(findings, cell).isEmpty())
            .map(cell -> row(cell, counts(findings, cell), figures))
            .toList());
  }

  private static List<LoadBytes> counts(Findings findings, Cell cell) {
    return CellFilter.found(findings, cell, CellFinding::load).stream()
        .map(LoadFinding::bytes)
        .filter(Objects::nonNull)
        .toList();
  }

  private static BytesTable.Row row(Cell cell, List<LoadBytes> counts, LoadFigures figures) {
    List<Double> sent = counts.stream().map(LoadBytes::sent).filter(Objects::nonNull).toList();
    return new BytesTable.Row(
        cell.name(),
        cell.replicas(),
        figures.median(counts, LoadBytes::stored, UNIT),
        sent.isEmpty()
            ? Figure.missing(UNIT, "links that are not delayed do not count")
            : figures.median(sent, Double::doubleValue, UNIT));
  }

  /** CPU time per operation. */
  public static ProcessorTable cpu(Plan plan, Findings findings) {
    LoadFigures figures = new LoadFigures(plan);
    return new ProcessorTable(
        plan.cells().stream()
            .flatMap(cell -> cpu(plan, findings, cell, figures).stream())
            .toList());
  }

  private static Optional<ProcessorTable.Row> cpu(
      Plan plan, Findings findings, Cell cell, LoadFigures figures) {
    if (Pairing.isInOneJvm(plan) && !findings.loads(cell.name()).isEmpty()) {
      String why = "nodes and client share one JVM; set latencyInOneJvm=false";
      Figure time = Figure.missing(TIME, why);
      return Optional.of(
          new ProcessorTable.Row(
              cell.name(), plan.shape().ratePerSecond(), time, time, Figure.missing("x", why)));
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

  private static ProcessorTable.Row row(String cell, List<Load> loads, LoadFigures figures) {
    return new ProcessorTable.Row(
        cell,
        loads.get(0).perSecond,
        figures.median(loads, load -> load.nodesRanNs / NS_PER_US / load.operations, TIME),
        figures.median(loads, load -> load.clientRanNs / NS_PER_US / load.operations, TIME),
        figures.median(loads, load -> (double) load.nodesWaitedNs / load.nodesRanNs, "x"));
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
        committed *= (double) conditions.measuredNs() / plan.shape().measured().toNanos();
      }
      return new Load(load.targetPerSecond(), committed, ran, waited, client);
    }
  }
}
