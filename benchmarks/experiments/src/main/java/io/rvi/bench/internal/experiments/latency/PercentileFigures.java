package io.rvi.bench.internal.experiments.latency;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.internal.marks.SliceMarks;
import io.rvi.bench.internal.figures.LoadFigures;
import io.rvi.bench.internal.figures.PooledPercentile;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.figures.description.DescribedFigure;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.internal.judgements.RawCheck;
import io.rvi.bench.internal.stored.plan.LoadLevel;
import io.rvi.bench.internal.stored.plan.Rules;
import io.rvi.bench.internal.stored.samples.IntervalTimes;
import io.rvi.bench.internal.stored.samples.LoadTimes;
import io.rvi.bench.internal.stored.samples.OperationTimes;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.SlowestTimes;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.stats.SampleSize;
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
                    run.path(name + ".csv.gz"), run.plan().shape().warmUp().toNanos()));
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
