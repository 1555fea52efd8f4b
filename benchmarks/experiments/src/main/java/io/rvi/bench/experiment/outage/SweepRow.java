package io.rvi.bench.experiment.outage;

import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.TrialMeans;
import io.rvi.bench.experiment.outage.SweepFinding.Level;
import io.rvi.bench.experiment.outage.SweepFinding.Pause;
import io.rvi.bench.experiment.outage.SweepFinding.Role;
import io.rvi.bench.figure.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.commons.math3.stat.interval.ConfidenceInterval;
import org.apache.commons.math3.stat.interval.IntervalUtils;

/**
 * The results of a cell for one role (leader or follower) at one detection time, over all
 * repetitions. In the figures that are computed from these results, the sample size is the number
 * of clusters, and the remark gives the number of pauses or kills.
 *
 * @param stall the mean over the pauses of the longest gap between acknowledgements
 * @param crashes the outages after a node in this role was killed
 */
public record SweepRow(
    String cell,
    long detectionMs,
    Role role,
    long pauseMs,
    int clusters,
    List<Pause> pauses,
    Figure stall,
    OutageOverheads.Row crashes) {
  private static final double PERCENT = 100;

  /** Returns one row for each cell, role and detection time. */
  public static List<SweepRow> of(List<SweepFinding> findings, TrialMeans means) {
    Map<String, Map<Long, List<Level>>> cells = new TreeMap<>();
    for (SweepFinding found : findings) {
      for (Level level : found.levels()) {
        cells
            .computeIfAbsent(found.cell(), absent -> new TreeMap<>())
            .computeIfAbsent(level.detectionMs(), absent -> new ArrayList<>())
            .add(level);
      }
    }
    List<SweepRow> rows = new ArrayList<>();
    cells.forEach(
        (cell, times) -> {
          long pauseMs = findings.get(0).pauseMs();
          for (Role role : Role.values()) {
            times.values().forEach(levels -> rows.add(of(cell, role, pauseMs, levels, means)));
          }
        });
    return rows;
  }

  private static SweepRow of(
      String cell, Role role, long pauseMs, List<Level> levels, TrialMeans means) {
    List<List<Pause>> pauses =
        levels.stream()
            .map(level -> level.pauses().stream().filter(pause -> pause.role() == role).toList())
            .filter(own -> !own.isEmpty())
            .toList();
    return new SweepRow(
        cell,
        levels.get(0).detectionMs(),
        role,
        pauseMs,
        (int) levels.stream().filter(level -> !level.pauses().isEmpty()).count(),
        pauses.stream().flatMap(List::stream).toList(),
        meanStall(pauses, means),
        OutageOverheads.row(cell, role.kill, levels.stream().map(Level::kills).toList(), means));
  }

  private static Figure meanStall(List<List<Pause>> clusters, TrialMeans means) {
    if (clusters.isEmpty()) {
      return Figure.missing("ms", "no pause was done");
    }
    if (means.widens()) {
      return means.mean(
          clusters.stream()
              .map(own -> own.stream().mapToDouble(pause -> pause.stallNs() / 1e6).toArray())
              .toArray(double[][]::new));
    }
    // In older bundles, the mean has no interval and is taken before converting to milliseconds.
    LongSummaryStatistics stallsNs =
        clusters.stream().flatMap(List::stream).mapToLong(Pause::stallNs).summaryStatistics();
    return Figure.of(stallsNs.getAverage() / 1e6, "ms", (int) stallsNs.getCount());
  }

  public int count(Predicate<Pause> which) {
    return (int) pauses.stream().filter(which).count();
  }

  Figure total(Predicate<Pause> which) {
    return Figure.of(count(which), "pauses", clusters).withRemark("of " + sample());
  }

  /** Returns the share of pauses that match the predicate, with its Wilson interval. */
  public Figure share(Predicate<Pause> which) {
    if (pauses.isEmpty()) {
      return Figure.missing("%", "no pause was done");
    }
    int count = count(which);
    ConfidenceInterval interval = IntervalUtils.getWilsonScoreInterval(pauses.size(), count, 0.95);
    return new Figure(
            PERCENT * count / pauses.size(),
            "%",
            count == 0 ? 0 : PERCENT * interval.getLowerBound(),
            count == pauses.size() ? PERCENT : PERCENT * interval.getUpperBound(),
            false,
            clusters,
            count + " of " + sample())
        .withIntervalKind(LoadFigures.coverage(clusters));
  }

  Figure pauseStall() {
    return overClusters(stall, sample());
  }

  public int kills() {
    return crashes.mean().forks();
  }

  public Figure outage() {
    return overClusters(crashes.mean(), kills() + " kills");
  }

  private Figure overClusters(Figure mean, String trials) {
    return mean.value() == null
        ? mean
        : new Figure(
                mean.value(),
                "ms",
                mean.low(),
                mean.high(),
                mean.atLeast(),
                clusters,
                "mean of " + trials)
            .withIntervalKind(mean.intervalKind());
  }

  private String sample() {
    return pauses.size() + " pauses of " + pauseMs + " ms";
  }
}
