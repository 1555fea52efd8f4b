package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.PooledPercentile;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.load.SlowestTimes;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.stats.SampleSize;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A p99 computed from the appends of all forks of a paired benchmark (one that measures several
 * cells in each fork). As in a run without JMH, it is reported when a single repetition has too few
 * appends for a p99. JMH's results cannot contain it, because a fork does not see the other forks.
 *
 * <p>From rules version 21 on, {@link TurnsP99} takes its place.
 *
 * @param operations the number of appends from which the p99 is computed
 */
record PooledTail(Score score, long operations) {
  private static final double QUANTILE = 0.99;

  private record All(List<PooledTail> tails) {}

  /** Returns the pooled p99 figures of a bundle's backends and baselines. */
  static List<PooledTail> of(RunData run) {
    // Get the entries first: calls to run.derived share one map, so they must not be nested.
    List<JmhEntry> entries =
        JmhPlan.of(run).poolsTails() ? JmhResults.of(run).entries() : List.of();
    return run.derived(
            All.class,
            (plan, findings) -> new All(entries.stream().flatMap(entry -> of(run, entry)).toList()))
        .tails();
  }

  /** Returns one load of a cell from each fork, or none if the forks cannot be pooled. */
  static List<LoadFinding> loads(RunData run, JmhEntry entry, Cell cell) {
    return loads(StoredFork.all(run, entry), cell);
  }

  private static List<LoadFinding> loads(List<StoredFork> forks, Cell cell) {
    return forks.stream().flatMap(fork -> fork.loads(cell.name())).toList();
  }

  private static Stream<PooledTail> of(RunData run, JmhEntry entry) {
    List<StoredFork> forks = StoredFork.all(run, entry);
    LoadFigures rules = new LoadFigures(run.plan());
    return forks.isEmpty() || entry.turns().areStored()
        ? Stream.empty()
        : entry.combination().cells().stream()
            .flatMap(
                cell ->
                    Stream.of(
                        ofBackend(entry, cell, forks, rules),
                        ofBaseline(entry, cell, forks, rules)))
            .flatMap(Optional::stream);
  }

  private static Optional<PooledTail> ofBackend(
      JmhEntry entry, Cell cell, List<StoredFork> forks, LoadFigures rules) {
    List<LoadFinding> loads = loads(forks, cell);
    return PooledPercentile.p99(loads, rules)
        .filter(p99 -> !entry.missedRate(cell))
        .map(p99 -> entry.rules().countsMarkedForks() ? withMarkedForks(p99, loads) : p99)
        .flatMap(
            p99 ->
                of(entry, cell, MainFigure.P99, p99, PooledPercentile.operations(QUANTILE, loads)));
  }

  private static Figure withMarkedForks(Figure p99, List<LoadFinding> loads) {
    String counts = new ForkMarks(PooledPercentile.marksOfEach(QUANTILE, loads)).remark();
    return counts.isEmpty() ? p99 : p99.withRemark(p99.remark() + "; " + counts);
  }

  private static Optional<PooledTail> ofBaseline(
      JmhEntry entry, Cell cell, List<StoredFork> forks, LoadFigures rules) {
    List<SlowestTimes> times =
        forks.stream()
            .flatMap(fork -> fork.baselines(cell))
            .flatMap(found -> Stream.ofNullable(found.slowest()))
            .toList();
    long operations = times.stream().mapToLong(SlowestTimes::operations).sum();
    if (times.size() < forks.size() || !SampleSize.carries(QUANTILE, operations)) {
      return Optional.empty();
    }
    // The deadline only stands in for the latency of failed appends, so pass zero. These times
    // include none, because one failed append fails a baseline's whole repetition.
    Figure p99 = PooledPercentile.ofTimes(QUANTILE, times, Duration.ZERO, rules);
    return of(entry, cell, MainFigure.BASELINE_P99, p99, operations);
  }

  /**
   * Wraps a pooled p99 as a score, or returns empty if the forks reported that figure themselves.
   */
  private static Optional<PooledTail> of(
      JmhEntry entry, Cell cell, MainFigure main, Figure p99, long operations) {
    return entry.reported(Labels.of(cell, entry.combination().cells(), main.name())).isEmpty()
        ? Optional.of(
            new PooledTail(
                new Score(
                    entry,
                    cell,
                    main,
                    entry.periods().applyTo(p99, cell, main),
                    List.of(),
                    "all forks pooled"),
                operations))
        : Optional.empty();
  }
}
