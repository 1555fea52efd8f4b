package io.rvi.bench.claims;

import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.ConditionMarks;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadConditions;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One latency percentile of a cell, taken only from the undisturbed repetitions. A repetition is
 * disturbed if its percentile cannot be trusted, for example because the load missed its rate.
 *
 * @param metric such as {@code p50}
 * @param ms the value in each undisturbed repetition, in milliseconds
 * @param disturbed the number of each disturbed repetition, and why it was left out
 */
public record UndisturbedPercentile(
    Cell cell, String metric, List<Double> ms, List<String> disturbed) {
  private static final double NS_PER_MS = 1e6;

  public UndisturbedPercentile {
    ms = List.copyOf(ms);
    disturbed = List.copyOf(disturbed);
  }

  /**
   * Collects a cell's percentile from the findings of a run.
   *
   * @param plan the run's plan, whose rules decide what counts as a disturbance
   */
  public static UndisturbedPercentile of(
      Plan plan,
      Findings findings,
      Cell cell,
      String metric,
      Function<LoadFinding, Percentile> which) {
    List<Double> ms = new ArrayList<>();
    List<String> disturbed = new ArrayList<>();
    boolean hasTrend = !SliceMarks.ofTrend(findings.loads(cell.name())).isEmpty();
    for (CellFinding finding : findings.cells()) {
      LoadFinding load = finding.load();
      // A repetition without a load phase does not count as disturbed.
      boolean isLoaded = load != null || finding.failure() != null;
      if (finding.cell().equals(cell.name()) && isLoaded) {
        String why = load == null ? "failed" : disturbance(plan, load, which.apply(load));
        if (why.isEmpty() && hasTrend) {
          why = Mark.NOT_STEADY.label();
        }
        if (why.isEmpty()) {
          ms.add(which.apply(Objects.requireNonNull(load)).valueNs() / NS_PER_MS);
        } else {
          disturbed.add(cell.name() + ", repetition " + (finding.fork() + 1) + ": " + why);
        }
      }
    }
    return new UndisturbedPercentile(cell, metric, ms, disturbed);
  }

  /**
   * Returns why the repetition's percentile cannot be trusted, or an empty string if it can be
   * trusted.
   */
  private static String disturbance(Plan plan, LoadFinding load, Percentile percentile) {
    if (!percentile.carried()) {
      return percentile.samples() + " appends do not carry the percentile";
    }
    if (load.saturated()) {
      return "the rate was missed";
    }
    if (percentile.atLeast()) {
      return "the percentile lies among failed appends";
    }
    List<Mark> marks = load.marks(percentile);
    for (Mark mark : marks) {
      if (mark == Mark.NOT_STEADY
          || mark == Mark.SENDER_LATE
          || mark == Mark.REPLICA_DROPPED
          || mark == Mark.FEW_SLICES) {
        return mark.label();
      }
    }
    LoadConditions conditions = load.conditions();
    return conditions == null
        ? ""
        : ConditionMarks.warnings(conditions).stream()
            .filter(warning -> warning.mark() != Mark.SENDER_BUSY)
            .filter(warning -> !Rules.of(plan).marksFigures() || marks.contains(warning.mark()))
            .map(Warning::text)
            .collect(Collectors.joining("; "));
  }

  /** Whether at least one repetition was undisturbed. */
  public boolean isSeen() {
    return !ms.isEmpty();
  }

  double least() {
    return Collections.min(ms);
  }

  double most() {
    return Collections.max(ms);
  }

  double median() {
    List<Double> sorted = ms.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  String words() {
    return String.format(
        Locale.ROOT,
        "%s %s %.2f ms (%s)",
        cell.name(),
        metric,
        median(),
        ms.stream()
            .map(value -> String.format(Locale.ROOT, "%.2f", value))
            .collect(Collectors.joining(", ")));
  }
}
