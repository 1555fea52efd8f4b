package io.rvi.bench.analysis;

import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Repetitions;
import io.rvi.bench.plan.SlowLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Splits each latency into the baseline, which is the cost of the acknowledgement rule, and the
 * overhead that the implementation adds. The table has no rows for older bundles, whose baseline
 * had only one append in flight instead of an open loop.
 *
 * @param failures one line per baseline run that failed
 */
public record BaselineTable(List<Row> rows, List<String> failures) {
  public BaselineTable {
    rows = List.copyOf(rows);
    failures = List.copyOf(failures);
  }

  /**
   * One latency statistic, in milliseconds.
   *
   * @param level the slowdown that was applied to followers; null for the latency experiment
   * @param condition a description of the slowdown or the link delay
   * @param statistic the name of the statistic, such as {@code p50} or {@code p99.during}
   */
  public record Row(
      String cell,
      @Nullable SlowLevel level,
      String condition,
      String statistic,
      Figure latency,
      Figure baseline,
      Figure overhead) {}

  /** Builds the table for a run. The run may be incomplete. */
  public static BaselineTable of(Plan plan, Findings findings) {
    List<Row> rows = new ArrayList<>();
    for (DecisionTable.Row row : DecisionTables.of(plan, findings).rows()) {
      plan.cells().stream()
          .filter(cell -> cell.name().equals(row.cell()) && Repetitions.of(plan).loads(cell))
          .filter(Cell::declaresProtocol)
          .findFirst()
          .ifPresent(cell -> addLatency(plan.loadSpec(), findings, cell, row.load(), rows));
    }
    for (SlowRow row : SlowRow.of(plan, findings)) {
      Objects.requireNonNull(plan.slow()).cells().stream()
          .filter(cell -> cell.name().equals(row.cell()) && row.trials() > 0)
          .filter(Cell::declaresProtocol)
          .findFirst()
          .ifPresent(cell -> addSlow(plan.seed(), findings, cell, row, rows));
    }
    return new BaselineTable(
        rows,
        findings.baselines().stream()
            .filter(found -> found.failure() != null)
            .map(found -> found.baseline() + " FAILED: " + found.failure())
            .toList());
  }

  private static void addLatency(
      LoadSpec loadSpec, Findings findings, Cell cell, DecisionTable.Load load, List<Row> rows) {
    if (!runs(findings, BaselineSpecs.name(BaselineSpecs.under(cell), loadSpec)).isEmpty()) {
      String links =
          Loads.delay(loadSpec, cell).isPresent() ? "delay " + loadSpec.linkDelay() : "no delay";
      Figure overhead = overhead(load.p50(), load.baselineP50());
      rows.add(new Row(cell.name(), null, links, "p50", load.p50(), load.baselineP50(), overhead));
    }
  }

  private static void addSlow(
      long seed, Findings findings, Cell cell, SlowRow row, List<Row> rows) {
    List<BaselineFinding> runs =
        runs(findings, BaselineSpecs.name(BaselineSpecs.under(cell), row.level()));
    if (!runs.isEmpty()) {
      Figure p50 = median(runs, BaselineFinding::pacedP50Ns, seed);
      rows.add(slow(row, "p50.settled", row.p50Settled(), p50));
      rows.add(
          slow(
              row, "p99.during", row.p99During(), median(runs, BaselineFinding::pacedP99Ns, seed)));
    }
  }

  private static Row slow(SlowRow row, String statistic, Figure latency, Figure baseline) {
    Figure overhead =
        row.evictions() > 0 || row.leaderChanges() > 0
            ? Figure.missing("ms", "the leader or in-sync set changed; the baseline's never does")
            : overhead(latency, baseline);
    return new Row(
        row.cell(), row.level(), row.level().label(), statistic, latency, baseline, overhead);
  }

  private static List<BaselineFinding> runs(Findings findings, String name) {
    return findings.baselines().stream()
        .filter(found -> found.baseline().equals(name) && found.pacedOperations() != null)
        .toList();
  }

  private static Figure median(
      List<BaselineFinding> runs, Function<BaselineFinding, @Nullable Long> valueNs, long seed) {
    double[] millis =
        runs.stream()
            .filter(found -> found.failure() == null)
            .map(valueNs)
            .filter(Objects::nonNull)
            .mapToDouble(ns -> ns / 1e6)
            .toArray();
    return LoadFigures.medianOf(millis, seed, "ms");
  }

  private static Figure overhead(Figure latency, Figure baseline) {
    Double total = latency.value();
    Double bare = baseline.value();
    if (total == null || bare == null) {
      return Figure.missing("ms", "needs both the latency and its baseline");
    }
    int forks = Math.min(latency.forks(), baseline.forks());
    Figure difference =
        latency.atLeast()
            ? Figure.atLeast(total - bare, "ms", forks)
            : Figure.of(total - bare, "ms", forks);
    return difference.withRemark(latency.remark()).withMarks(latency.marks());
  }
}
