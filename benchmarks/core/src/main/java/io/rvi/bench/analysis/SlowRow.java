package io.rvi.bench.analysis;

import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.finding.SlowFinding.Level;
import io.rvi.bench.finding.SlowFinding.Roles;
import io.rvi.bench.finding.SlowFinding.Window;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.plan.SlowLevels;
import io.rvi.bench.plan.SlowPlan;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One slowdown in one cell, over its clusters. Times are medians in milliseconds, from an append's
 * intended start to its acknowledgement. Counts cover the slowdown in all trials.
 *
 * @param trials valid trials
 * @param voids trials that do not count
 * @param addedRoundTripMs the delay injected into a round trip to a slow follower
 * @param p50Settled the median after the slowdown has lasted for one failure detection time
 * @param kept the rate of acknowledgements during the slowdown, as a fraction of the rate before it
 * @param ackedSettled the share of appends that were acknowledged in the worst trial, counted once
 *     the slowdown has lasted for one failure detection time; null without trials
 * @param evictions how often a replica left the in-sync set; 0 for a majority protocol such as
 *     Raft, whose voters are fixed
 * @param returns how often a replica rejoined it
 * @param leaderChangesMost the most leader changes in one trial
 * @param epochs the growth of the leader epoch
 * @param watchedS the total observation time in seconds
 */
public record SlowRow(
    String cell,
    SlowLevel level,
    int trials,
    int voids,
    long addedRoundTripMs,
    Figure p50Before,
    Figure p50During,
    Figure p50Settled,
    Figure p99Before,
    Figure p99During,
    Figure kept,
    @Nullable Double ackedSettled,
    int evictions,
    int returns,
    int leaderChanges,
    int leaderChangesMost,
    long epochs,
    double watchedS) {
  private static final double NS_PER_MS = 1e6;

  /**
   * Returns the rows of a run, by cell in the plan's order and then by slowdown. The run may be
   * incomplete.
   */
  public static List<SlowRow> of(Plan plan, Findings findings) {
    return ofClusters(plan, findings.slow());
  }

  /** Returns the rows of only the given clusters of a run. */
  public static List<SlowRow> ofClusters(Plan plan, List<SlowFinding> clusters) {
    SlowPlan slow = plan.slow();
    List<SlowRow> rows = new ArrayList<>();
    if (slow != null) {
      for (Cell cell : slow.cells()) {
        for (SlowLevel level : slow.levels()) {
          List<Level> made =
              clusters.stream()
                  .filter(found -> found.cell().equals(cell.name()))
                  .flatMap(found -> found.levels().stream())
                  .filter(found -> found.level().equals(level))
                  .toList();
          if (!made.isEmpty()) {
            rows.add(row(cell.name(), level, made, marks(clusters, cell, level), plan.seed()));
          }
        }
      }
    }
    return List.copyOf(rows);
  }

  /**
   * Returns the marks (warnings) for a median over a cell's clusters. Only clusters with a valid
   * trial of this slowdown are included.
   */
  private static List<Mark> marks(List<SlowFinding> clusters, Cell cell, SlowLevel level) {
    Predicate<Level> counts = made -> made.level().equals(level) && made.voidBecause() == null;
    return Mark.ofMedian(
        clusters.stream()
            .filter(found -> found.cell().equals(cell.name()))
            .filter(found -> found.levels().stream().anyMatch(counts))
            .map(SlowFinding::marks)
            .toList());
  }

  private static SlowRow row(
      String cell, SlowLevel level, List<Level> made, List<Mark> marks, long seed) {
    List<Level> good = made.stream().filter(found -> found.voidBecause() == null).toList();
    return new SlowRow(
        cell,
        level,
        good.size(),
        made.size() - good.size(),
        SlowLevels.addedRoundTripMs(level),
        percentile(good, Level::before, Window::p50Ns, seed).withMarks(marks),
        percentile(good, Level::during, Window::p50Ns, seed).withMarks(marks),
        percentile(good, Level::settled, Window::p50Ns, seed).withMarks(marks),
        percentile(good, Level::before, Window::p99Ns, seed).withMarks(marks),
        percentile(good, Level::during, Window::p99Ns, seed).withMarks(marks),
        LoadFigures.medianOf(values(good, SlowRow::rateKept), seed, "x"),
        ackedLeast(good),
        sum(good, Roles::evictions),
        sum(good, Roles::returns),
        sum(good, Roles::leaderChanges),
        good.stream().mapToInt(found -> found.rolesDuring().leaderChanges()).max().orElse(0),
        good.stream().mapToLong(found -> found.rolesDuring().epochs()).sum(),
        good.stream()
            .mapToDouble(
                found -> (found.times().healedNs() - found.times().effectiveNs()) / 1e3 / NS_PER_MS)
            .sum());
  }

  private static int sum(List<Level> levels, ToIntFunction<Roles> what) {
    return levels.stream().mapToInt(found -> what.applyAsInt(found.rolesDuring())).sum();
  }

  /**
   * Returns the acknowledgement rate during a slowdown divided by the rate before it, or null if
   * the earlier rate was zero.
   */
  private static @Nullable Double rateKept(Level level) {
    SlowFinding.Times times = level.times();
    double before = level.before().ackedWithin() / (double) (times.injectedNs() - times.fromNs());
    double during =
        level.during().ackedWithin() / (double) (times.healedNs() - times.effectiveNs());
    return before > 0 ? (Double) (during / before) : null;
  }

  private static @Nullable Double ackedLeast(List<Level> levels) {
    return levels.stream()
        .map(Level::settled)
        .filter(window -> window.intended() > 0)
        .map(window -> window.acked() / (double) window.intended())
        .min(Double::compare)
        .orElse(null);
  }

  /**
   * Returns the median of a percentile over the clusters. The result is a lower bound if the
   * percentile falls among failed appends on any cluster.
   */
  private static Figure percentile(
      List<Level> levels,
      Function<Level, Window> window,
      Function<Window, @Nullable Long> quantile,
      long seed) {
    List<Window> windows =
        levels.stream().map(window).filter(found -> found.intended() > 0).toList();
    double[] seen =
        windows.stream()
            .map(quantile)
            .filter(Objects::nonNull)
            .mapToDouble(ns -> ns / NS_PER_MS)
            .toArray();
    if (windows.isEmpty() || seen.length == 0) {
      return Figure.missing(
          "ms", windows.isEmpty() ? "no append in any trial" : "not acknowledged in any trial");
    }
    Figure median = LoadFigures.medianOf(seen, seed, "ms");
    return seen.length == windows.size()
        ? median
        : Figure.atLeast(Objects.requireNonNull(median.value()), "ms", windows.size())
            .withRemark(
                "among what was not acknowledged in "
                    + (windows.size() - seen.length)
                    + " of "
                    + windows.size());
  }

  private static double[] values(List<Level> levels, Function<Level, @Nullable Double> what) {
    return levels.stream()
        .map(what)
        .filter(Objects::nonNull)
        .mapToDouble(Double::doubleValue)
        .toArray();
  }
}
