package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.ForkValues;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Plan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** The p50, p99 and throughput of each repetition, which comparisons resample. */
public final class ForkLatencies {
  private ForkLatencies() {}

  /**
   * Returns each figure's value in every repetition, in nanoseconds. A figure is left out if it has
   * too few repetitions for an interval, or if any repetition has no exact value.
   */
  public static Map<FigureId, double[]> of(Plan plan, Findings findings) {
    LoadFigures rules = new LoadFigures(plan);
    Map<FigureId, double[]> forks = new LinkedHashMap<>();
    withThroughputs(findings)
        .forEach(
            (id, own) -> {
              if (!own.isRate()
                  && !own.values().isEmpty()
                  && rules.areEnough(loads(findings, id.cell()))) {
                forks.put(id, own.in("ns"));
              }
            });
    return forks;
  }

  /** Returns the values of every latency and throughput, however few they are. */
  public static Map<FigureId, ForkValues> withThroughputs(Findings findings) {
    Map<FigureId, ForkValues> forks = new LinkedHashMap<>();
    for (String cell : findings.cells().stream().map(CellFinding::cell).distinct().toList()) {
      List<LoadFinding> loads = loads(findings, cell);
      DoubleStream rates = loads.stream().mapToDouble(LoadFinding::throughputPerSecond);
      forks.put(new FigureId("latency", cell, LatencyAnalysis.P50), times(loads, LoadFinding::p50));
      forks.put(new FigureId("latency", cell, LatencyAnalysis.P99), times(loads, LoadFinding::p99));
      forks.put(
          new FigureId("throughput", cell, "append.saturation"),
          ForkValues.of(rates, "records/s", true));
    }
    return forks;
  }

  private static List<LoadFinding> loads(Findings findings, String cell) {
    return findings.cells().stream()
        .filter(found -> found.cell().equals(cell))
        .flatMap(found -> Stream.ofNullable(found.load()))
        .toList();
  }

  private static ForkValues times(
      List<LoadFinding> loads, Function<LoadFinding, Percentile> which) {
    double[] values =
        loads.stream()
            .filter(load -> !load.saturated())
            .map(which)
            .filter(one -> one.carried() && !one.atLeast())
            .mapToDouble(Percentile::valueNs)
            .toArray();
    return ForkValues.of(
        values.length == loads.size() ? DoubleStream.of(values) : DoubleStream.empty(),
        "ns",
        false);
  }
}
