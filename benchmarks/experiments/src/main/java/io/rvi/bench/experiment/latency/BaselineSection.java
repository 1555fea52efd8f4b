package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.BaselineTable;
import io.rvi.bench.analysis.BaselineTable.Row;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.PooledPercentile;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.load.SlowestTimes;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Repetitions;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.plan.SlowPlan;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Columns;
import io.rvi.bench.stats.SampleSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shows each latency as the baseline's latency plus an overhead, and gives each part a figure id.
 */
final class BaselineSection {
  private static final String FINDING =
      "The baseline is the cost of the acknowledgement rule; the implementation adds the rest";
  private static final List<String> LEGEND =
      List.of(
          "Baseline: bare sockets and files under the backend's acknowledgement rule (all replicas,"
              + " or a majority), with the same rate, arrivals, flush class, link delays and slow"
              + " followers. Both rules run the same code.",
          "Overhead: latency minus baseline. The overhead has the"
              + " noise of both and can be negative, above all at p99 and under random delays.");

  private BaselineSection() {}

  static List<Section> of(RunData run) {
    BaselineTable table = run.derived(BaselineTable.class, BaselineTable::of);
    List<String> notes = new ArrayList<>(table.failures());
    table.rows().stream()
        .filter(row -> row.overhead().value() == null)
        .map(row -> row.cell() + ", " + row.condition() + ": " + row.overhead().remark())
        .distinct()
        .forEach(notes::add);
    notes.addAll(LEGEND);
    Columns<Row> c = new Columns<>();
    c.show("cell", Row::cell);
    c.show("condition", Row::condition);
    c.show("statistic", row -> row.statistic().replace('.', ' '));
    c.show("latency", Row::latency)
        .links(row -> List.of(Figures.cite(id("latency", row), row.latency())));
    c.show("= baseline", Row::baseline).links(row -> List.of(baseline(row)));
    c.show("+ overhead", Row::overhead).links(row -> List.of(overhead(row)));
    return table.rows().isEmpty()
        ? List.of()
        : List.of(c.section("Baseline and overhead", FINDING, table.rows(), notes));
  }

  static List<DescribedFigure> figures(RunData run) {
    List<DescribedFigure> figures = new ArrayList<>();
    for (Row row : run.derived(BaselineTable.class, BaselineTable::of).rows()) {
      // Add the baseline only for slow-follower rows. For the other rows, the decision table
      // already lists it as a figure.
      if (row.level() != null) {
        figures.add(
            how(run, row).asBaseline().statistic(baseline(row), baselineMeaning(row.statistic())));
      }
      figures.add(
          how(run, row)
              .againstBaseline()
              .statistic(
                  overhead(row), "Append latency minus the baseline's (" + row.statistic() + ")."));
    }
    run.plan().cells().stream()
        .filter(Repetitions.of(run.plan())::loads)
        .forEach(cell -> tail(run, cell).ifPresent(figures::add));
    return figures;
  }

  /**
   * Returns the p99 of a cell's baseline, or empty if there is too little data. Like a backend's
   * p99, it is pooled over the repetitions unless each one has enough appends for a p99.
   */
  private static Optional<DescribedFigure> tail(RunData run, Cell cell) {
    List<BaselineFinding> runs = run.findings().baselinesOf(cell, run.plan().loadSpec());
    LongSummaryStatistics appends =
        runs.stream()
            .mapToLong(one -> Objects.requireNonNullElse(one.pacedOperations(), 0L))
            .summaryStatistics();
    List<SlowestTimes> times =
        runs.stream().flatMap(one -> Stream.ofNullable(one.slowest())).toList();
    boolean isPooled = !SampleSize.carries(0.99, appends.getMin());
    if (!SampleSize.carries(0.99, appends.getSum()) || (isPooled && times.size() < runs.size())) {
      return Optional.empty();
    }
    LoadFigures rules = new LoadFigures(run.plan());
    // The deadline only stands in for the latency of failed appends, so pass zero. These times
    // include none, because one failed append fails a baseline's whole repetition.
    Figure p99 =
        isPooled
            ? PooledPercentile.ofTimes(0.99, times, Duration.ZERO, rules)
            : rules.median(runs, one -> Objects.requireNonNull(one.pacedP99Ns()) / 1e6, "ms");
    return Optional.of(
        LatencyAnalysis.loads(cell.name(), runs.size())
            .asBaseline()
            .pooledOver(isPooled ? appends.getSum() : 0)
            .statistic(
                Figures.cite("floor/" + cell.name() + "/floor.response.p99", p99),
                baselineMeaning("p99")));
  }

  static String baselineMeaning(String statistic) {
    return "Append latency of bare sockets and files under the backend's acknowledgement rule ("
        + statistic
        + ").";
  }

  private static Measurement how(RunData run, Row row) {
    SlowLevel level = row.level();
    int made = row.latency().forks();
    return level == null
        ? LatencyAnalysis.loads(row.cell(), made)
        : Measurement.ofTrials("slow", row.cell(), made)
            .part(level.label())
            .atLevel(level.condition())
            .atRate(run.plan().slow(), SlowPlan::ratePerSecond)
            .with(Basis.Trait.SPEED)
            .under(Measurement.Condition.FAILURE_DETECTION);
  }

  private static CitedFigure baseline(Row row) {
    String healthy = "floor/" + row.cell() + "/floor.response." + row.statistic();
    return Figures.cite(
        row.level() == null ? healthy : id("floor", row) + ".baseline", row.baseline());
  }

  private static CitedFigure overhead(Row row) {
    return Figures.cite(id("floor", row) + ".overhead", row.overhead());
  }

  private static String id(String experiment, Row row) {
    return row.level() == null
        ? experiment + "/" + row.cell() + "/append.response." + row.statistic()
        : "slow/" + row.cell() + "/" + row.condition() + "." + row.statistic();
  }
}
