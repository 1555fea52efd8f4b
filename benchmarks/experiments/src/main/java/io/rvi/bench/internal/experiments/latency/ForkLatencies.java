package io.rvi.bench.internal.experiments.latency;

import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.figures.LoadFigures;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.result.FigureId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The p50 and p99 of each repetition, which comparisons resample. */
public final class ForkLatencies {
  private ForkLatencies() {}

  /**
   * Returns each figure's value in every repetition, in nanoseconds. A figure is left out if it has
   * too few repetitions for an interval, or if any repetition has no exact value.
   */
  public static Map<FigureId, double[]> of(Plan plan, Findings findings) {
    LoadFigures rules = new LoadFigures(plan);
    Map<FigureId, double[]> forks = new LinkedHashMap<>();
    for (String cell : findings.cells().stream().map(CellFinding::cell).distinct().toList()) {
      List<LoadFinding> loads =
          findings.cells().stream()
              .filter(found -> found.cell().equals(cell))
              .flatMap(found -> Stream.ofNullable(found.load()))
              .toList();
      forks.put(
          new FigureId("latency", cell, LatencyReporter.P50),
          values(rules, loads, LoadFinding::p50));
      forks.put(
          new FigureId("latency", cell, LatencyReporter.P99),
          values(rules, loads, LoadFinding::p99));
    }
    forks.values().removeIf(values -> values.length == 0);
    return forks;
  }

  private static double[] values(
      LoadFigures rules, List<LoadFinding> loads, Function<LoadFinding, Percentile> which) {
    double[] values =
        loads.stream()
            .filter(load -> !load.saturated())
            .map(which)
            .filter(one -> one.carried() && !one.atLeast() && one.valueNs() > 0)
            .mapToDouble(Percentile::valueNs)
            .toArray();
    return values.length == loads.size() && rules.areEnough(loads) ? values : new double[0];
  }
}
