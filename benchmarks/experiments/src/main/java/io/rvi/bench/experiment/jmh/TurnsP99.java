package io.rvi.bench.experiment.jmh;

import static io.rvi.bench.analysis.PairedRatio.rounded;

import io.rvi.bench.analysis.PooledPercentile;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.analysis.TailOfTurns;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureContext.Role;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.Slices.Slice;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.SlowestTimes;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.stats.SampleSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The p99 of the appends of all forks, as a figure. If failed appends leave its interval without an
 * upper end, the figure is the lower end, as a bound.
 *
 * @param values each fork's own p99, unless that lies among failed appends
 */
record TurnsP99(Figure figure, List<List<Double>> values, long operations) {
  private static final double QUANTILE = 0.99;
  private static final double NS_PER_MS = 1e6;

  static Optional<TurnsP99> of(RunData run, List<StoredFork> forks, Cell cell, Role role) {
    List<List<Slice>> turns = forks.stream().map(fork -> fork.turns(cell, role)).toList();
    TailOfTurns tail = new TailOfTurns(turns);
    if (turns.stream().anyMatch(List::isEmpty) || !SampleSize.carries(QUANTILE, tail.appends())) {
      return Optional.empty();
    }
    List<LoadFinding> loads =
        role == Role.BASELINE
            ? List.of()
            : forks.stream().flatMap(fork -> fork.loads(cell.name())).toList();
    // One fork may hold all of the slowest 1%.
    long most = tail.appends() / 100 + 2;
    List<SlowestTimes> times =
        forks.stream().flatMap(fork -> fork.slowest(run, cell, role, most).stream()).toList();
    boolean isExact = times.size() == forks.size();
    long valueNs = p99Ns(isExact ? times : List.of(), tail);
    Figure figure = figure(tail, valueNs, turns.stream().mapToInt(List::size).sum(), loads);
    List<List<Double>> values =
        IntStream.range(0, forks.size())
            .mapToObj(
                fork ->
                    p99Ns(
                        isExact ? List.of(times.get(fork)) : List.of(),
                        new TailOfTurns(List.of(turns.get(fork)))))
            .filter(ns -> ns != TailOfTurns.FAILED)
            .map(ns -> List.of(ms(ns)))
            .toList();
    return Optional.of(
        new TurnsP99(
            loads.isEmpty() ? figure : marked(figure, forks, loads), values, tail.appends()));
  }

  /** The turns only approximate the p99, so the times themselves come first. */
  private static long p99Ns(List<SlowestTimes> times, TailOfTurns tail) {
    return PooledPercentile.valueNs(QUANTILE, times).orElseGet(tail::valueNs);
  }

  private static Figure figure(TailOfTurns tail, long valueNs, int turns, List<LoadFinding> loads) {
    String remark = "pooled over " + tail.appends() + " operations";
    TailOfTurns.Bounds bounds = tail.bounds();
    if (bounds.lowNs() == TailOfTurns.FAILED) {
      // More than 1% failed in some fork, whose p99 is then the deadline.
      long deadlineNs = loads.stream().mapToLong(load -> load.p99().valueNs()).max().orElse(0);
      return Figure.atLeast(ms(deadlineNs), "ms", turns).withRemark(remark);
    }
    if (valueNs != TailOfTurns.FAILED && !tail.hasEnoughTurns()) {
      return Figure.of(ms(valueNs), "ms", turns)
          .withRemark(remark + "; too few turns for an interval");
    }
    if (bounds.highNs() == TailOfTurns.FAILED) {
      return Figure.atLeast(ms(bounds.lowNs()), "ms", turns)
          .withRemark(remark + "; the low end of an interval that reaches failed operations");
    }
    double low = ms(Math.min(valueNs, bounds.lowNs()));
    double high = ms(Math.max(valueNs, bounds.highNs()));
    return new Figure(ms(valueNs), "ms", low, high, false, turns, remark);
  }

  /** One disturbed fork can decide a tail, so the figure has the marks of every fork. */
  private static Figure marked(Figure figure, List<StoredFork> forks, List<LoadFinding> loads) {
    List<List<Mark>> ofForks = new ArrayList<>();
    for (int i = 0; i < forks.size(); i++) {
      StoredFork fork = forks.get(i);
      ofForks.add(
          Mark.union(
              marks(loads.get(i)), TrialScores.starvation(fork.plan(), fork.findings(), QUANTILE)));
    }
    ForkMarks marks = new ForkMarks(ofForks);
    return figure
        .withMarks(marks.carried(MainFigure.Kind.TAIL, List.of()))
        .withMarks(SliceMarks.ofTrend(loads))
        .withRemark(
            marks.remark().isEmpty() ? figure.remark() : figure.remark() + "; " + marks.remark());
  }

  /** A tail from few turns needs no mark, because the interval is as wide as that makes it. */
  private static List<Mark> marks(LoadFinding load) {
    Percentile own = load.p99();
    // A fork that is too short for a p99 can still show that the sender was late.
    return load
        .marks(Percentile.measured(QUANTILE, own.valueNs(), own.samples(), own.serviceNs()))
        .stream()
        .filter(mark -> mark != Mark.FEW_SLICES)
        .toList();
  }

  private static double ms(long ns) {
    return rounded(ns / NS_PER_MS);
  }
}
