package io.rvi.bench.internal.experiments.latency.analysis;

import io.rvi.bench.analysis.internal.LoadFigures;
import io.rvi.bench.analysis.internal.PooledPercentile;
import io.rvi.bench.analysis.internal.RunData;
import io.rvi.bench.analysis.internal.raw.OperationTimes;
import io.rvi.bench.analysis.internal.raw.RawCheck;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.internal.marks.SliceMarks;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.SlowestTimes;
import io.rvi.bench.report.internal.DescribedFigure;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.stats.SampleSize;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The percentiles other than p50 and p99, computed from the recorded operations. */
final class PercentileFigures {
  static final List<Double> QUANTILES =
      List.of(0.1, 0.25, 0.75, 0.9, 0.95, 0.98, 0.995, 0.999, 0.9995, 0.9999);

  private PercentileFigures() {}

  /** Such as {@code append.response.p99.9}. */
  static String metric(double quantile) {
    return "append.response.p" + Figures.percent(quantile);
  }

  static String meaning(double quantile) {
    return "The p"
        + Figures.percent(quantile)
        + " of the time from an append's intended start to its acknowledgement.";
  }

  static List<DescribedFigure> of(RunData run) throws IOException {
    List<DescribedFigure> figures = new ArrayList<>();
    for (Cell cell : run.plan().cells()) {
      List<OperationTimes> forks = new ArrayList<>();
      List<LoadFinding> loads = new ArrayList<>();
      for (CellFinding finding : run.findings().cells()) {
        if (finding.cell().equals(cell.name()) && finding.load() != null) {
          loads.add(finding.load());
          String path = RawCheck.directory(finding.cell(), finding.fork()) + "latency.csv.gz";
          forks.add(OperationTimes.read(run.path(path), run.plan().shape().warmUp().toNanos()));
        }
      }
      List<SlowestTimes> times =
          loads.stream().allMatch(load -> load.slowest() != null)
              ? forks.stream().map(OperationTimes::slowest).toList()
              : List.of();
      for (double quantile : loads.isEmpty() ? List.<Double>of() : QUANTILES) {
        String id = "latency/" + cell.name() + "/" + metric(quantile);
        Figure figure =
            PooledPercentile.of(quantile, loads, times, new LoadFigures(run.plan()))
                .orElseGet(() -> percentile(run.plan(), quantile, forks, loads));
        figures.add(
            LatencyReporter.loads(cell.name(), loads.size())
                .pooledOver(PooledPercentile.operations(quantile, loads))
                .statistic(Figures.cite(id, figure), meaning(quantile)));
      }
    }
    return figures;
  }

  private static Figure percentile(
      Plan plan, double quantile, List<OperationTimes> forks, List<LoadFinding> loads) {
    if (loads.stream().anyMatch(LoadFinding::saturated)) {
      return Figure.missing("ms", "the rate was missed");
    }
    List<List<Mark>> marks = new ArrayList<>();
    List<Long> valuesNs = new ArrayList<>();
    for (int i = 0; i < forks.size(); i++) {
      OperationTimes times = forks.get(i);
      if (!SampleSize.carries(quantile, times.intended())) {
        return Figure.missing("ms", times.intended() + " operations do not carry it");
      }
      if (times.isAmongFailed(quantile)) {
        return Figure.missing("ms", "lies among operations that failed");
      }
      long ns = times.valueNs(quantile);
      valuesNs.add(ns);
      Percentile percentile =
          new Percentile(quantile, ns, false, true, times.intended(), times.serviceNs(quantile));
      marks.add(loads.get(i).marks(percentile));
    }
    Figure median = new LoadFigures(plan).median(valuesNs, ns -> ns / 1e6, "ms");
    return plan.marksFigures()
        ? median.withMarks(Mark.ofMedian(marks)).withMarks(SliceMarks.ofTrend(loads))
        : median;
  }
}
