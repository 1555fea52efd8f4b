package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.PooledPercentile;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.IntervalTimes;
import io.rvi.bench.bundle.LoadTimes;
import io.rvi.bench.bundle.OperationTimes;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.SlowestTimes;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.stats.SampleSize;
import io.rvi.bench.verify.RawCheck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The percentiles other than p50 and p99, computed from the recorded operations. */
final class PercentileFigures {
  static final List<Double> QUANTILES =
      List.of(0.1, 0.25, 0.75, 0.9, 0.95, 0.98, 0.995, 0.999, 0.9995, 0.9999);

  private PercentileFigures() {}

  static String meaning(double quantile) {
    return "The p"
        + Figures.percent(quantile)
        + " of the time from an append's intended start to its acknowledgement.";
  }

  /**
   * A percentile's value.
   *
   * @param pooled the number of operations that it is pooled over, or 0 if it is not pooled
   */
  record Value(Figure figure, long pooled) {}

  static List<DescribedFigure> of(RunData run, LoadLevel level) throws IOException {
    List<DescribedFigure> figures = new ArrayList<>();
    for (Cell cell : run.plan().cells()) {
      int repetitions = run.findings().loads(cell.name(), level).size();
      for (Map.Entry<Double, Value> one : values(run, level, cell.name()).entrySet()) {
        String id = new LatencyIds(level).percentile(cell.name(), one.getKey()).toString();
        figures.add(
            LatencyAnalysis.loads(cell.name(), repetitions, level)
                .pooledOver(one.getValue().pooled())
                .statistic(Figures.cite(id, one.getValue().figure()), meaning(one.getKey())));
      }
    }
    return figures;
  }

  private record Load(LoadLevel level, String cell) {}

  private record Known(Map<Load, Map<Double, Value>> byLoad) {}

  /**
   * Returns a cell's percentiles by quantile, or an empty map if the cell has no load at this rate.
   */
  static Map<Double, Value> values(RunData run, LoadLevel level, String cell) throws IOException {
    Known known = run.derived(Known.class, (plan, findings) -> new Known(new HashMap<>()));
    Map<Double, Value> values = known.byLoad().get(new Load(level, cell));
    if (values == null) {
      values = read(run, level, cell);
      known.byLoad().put(new Load(level, cell), values);
    }
    return values;
  }

  private static Map<Double, Value> read(RunData run, LoadLevel level, String cell)
      throws IOException {
    List<LoadTimes> forks = new ArrayList<>();
    for (CellFinding finding : run.findings().cells()) {
      if (finding.cell().equals(cell) && finding.load(level) != null) {
        String name = RawCheck.directory(cell, finding.fork()) + LatencyAnalysis.file(level);
        forks.add(
            level.isLong(run.plan())
                ? IntervalTimes.appends(run.path(name + IntervalTimes.EXTENSION))
                : OperationTimes.read(
                    run.path(name + ".csv.gz"), run.plan().loadSpec().warmUp().toNanos()));
      }
    }
    List<LoadFinding> loads = run.findings().loads(cell, level);
    // At the base rate, pool the tail percentiles only if every load stored its slowest times for a
    // pooled p99. The figures of released bundles were computed that way, and must not change.
    List<SlowestTimes> times =
        level == LoadLevel.HIGH || loads.stream().allMatch(load -> load.slowest() != null)
            ? forks.stream().map(LoadTimes::slowest).toList()
            : List.of();
    Map<Double, Value> values = new LinkedHashMap<>();
    for (double quantile : loads.isEmpty() ? List.<Double>of() : QUANTILES) {
      Figure figure =
          PooledPercentile.of(quantile, loads, times, new LoadFigures(run.plan()))
              .orElseGet(() -> percentile(run.plan(), quantile, forks, loads));
      values.put(quantile, new Value(figure, PooledPercentile.operations(quantile, loads, times)));
    }
    return values;
  }

  private static Figure percentile(
      Plan plan, double quantile, List<LoadTimes> forks, List<LoadFinding> loads) {
    if (loads.stream().anyMatch(LoadFinding::saturated)) {
      return Figure.missing("ms", "the rate was missed");
    }
    List<List<Mark>> marks = new ArrayList<>();
    List<Long> valuesNs = new ArrayList<>();
    for (int i = 0; i < forks.size(); i++) {
      LoadTimes times = forks.get(i);
      if (!SampleSize.carries(quantile, times.intended())) {
        return Figure.missing("ms", times.intended() + " operations do not carry it");
      }
      if (times.isAmongFailed(quantile)) {
        return Figure.missing("ms", "lies among operations that failed");
      }
      long ns = times.valueNs(quantile);
      valuesNs.add(ns);
      Percentile percentile =
          Percentile.measured(quantile, ns, times.intended(), times.serviceNs(quantile));
      marks.add(loads.get(i).marks(percentile));
    }
    Figure median = new LoadFigures(plan).median(valuesNs, ns -> ns / 1e6, "ms");
    return Rules.of(plan).marksFigures()
        ? median.withMarks(Mark.ofMedian(marks)).withMarks(SliceMarks.ofTrend(loads))
        : median;
  }
}
