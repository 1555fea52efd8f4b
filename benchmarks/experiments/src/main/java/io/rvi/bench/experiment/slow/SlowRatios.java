package io.rvi.bench.experiment.slow;

import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.PairedRatio;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.plan.SlowPlan;
import io.rvi.bench.report.RatioTable;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Computes the ratio between two backends' median latencies under each slowdown, once latency has
 * settled. The clusters of the two backends were measured in alternation.
 */
final class SlowRatios {
  private SlowRatios() {}

  static RatioTable of(RunData run) {
    RatioTable table = new RatioTable();
    SlowPlan plan = run.plan().slow();
    if (plan == null) {
      return table;
    }
    for (Cell cell : plan.cells()) {
      // Compare with only the first matching cell of each other backend, because a ratio's id names
      // the backend and not the cell.
      Set<String> seen = new HashSet<>();
      for (Cell other : plan.cells()) {
        if (Pairing.areCounterparts(cell, other)
            && other.backend().compareTo(cell.backend()) < 0
            && seen.add(other.backend())) {
          plan.levels().forEach(level -> add(table, run, cell, other, level));
        }
      }
    }
    return table;
  }

  /**
   * Whether, in at least one repetition, the clusters of a cell and of another backend's matching
   * cell were not up at the same time, and so could not be measured in alternation.
   */
  public static boolean wasApart(RunData run, Cell cell) {
    SlowPlan plan = run.plan().slow();
    return plan != null
        && plan.cells().stream()
            .filter(other -> Pairing.areCounterparts(cell, other))
            .anyMatch(other -> PairedRatio.wereApart(sets(run, cell), sets(run, other)));
  }

  private static List<PairedRatio.Series> sets(RunData run, Cell cell) {
    return found(run, cell).stream()
        .flatMap(
            found ->
                run
                    .read(found.raw() + SlowSet.FILE, SlowSet.class)
                    .map(own -> new PairedRatio.Series(found.fork(), own.set(), List.of()))
                    .stream())
        .toList();
  }

  private static void add(RatioTable table, RunData run, Cell cell, Cell other, SlowLevel level) {
    table.add(
        new RatioTable.Terms(
            SlowAnalysis.NAME
                + "/"
                + cell.name()
                + "/"
                + level.label()
                + ".p50.settled.against-"
                + other.backend(),
            cell.name() + ", " + level.label(),
            other.name(),
            "The ratio of median append latencies under a slowdown, in the same repetition.",
            Mark.union(marks(run, cell), marks(run, other))),
        series(run, cell, level),
        series(run, other, level),
        forks ->
            Measurement.ofTrials(SlowAnalysis.NAME, cell.name(), forks)
                .comparing(other.name())
                .part(level.label())
                .atLevel(level.condition())
                .atRate(run.plan().slow(), SlowPlan::ratePerSecond)
                .with(Basis.Trait.SPEED)
                .under(Measurement.Condition.FAILURE_DETECTION));
  }

  private static List<SlowFinding> found(RunData run, Cell cell) {
    return run.findings().slow().stream().filter(one -> one.cell().equals(cell.name())).toList();
  }

  private static List<Mark> marks(RunData run, Cell cell) {
    return Mark.ofMedian(found(run, cell).stream().map(SlowFinding::marks).toList());
  }

  private static List<PairedRatio.Series> series(RunData run, Cell cell, SlowLevel level) {
    List<PairedRatio.Series> series = new ArrayList<>();
    for (SlowFinding found : found(run, cell)) {
      Optional<SlowSet> set = run.read(found.raw() + SlowSet.FILE, SlowSet.class);
      for (SlowFinding.Level made : found.levels()) {
        if (set.isPresent() && made.level().equals(level) && made.voidBecause() == null) {
          Long p50Ns = made.settled().p50Ns();
          series.add(
              new PairedRatio.Series(
                  found.fork(),
                  set.get().set(),
                  List.of(p50Ns == null ? Double.POSITIVE_INFINITY : p50Ns.doubleValue())));
        }
      }
    }
    return series;
  }
}
