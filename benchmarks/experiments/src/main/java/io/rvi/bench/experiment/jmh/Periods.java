package io.rvi.bench.experiment.jmh;

import static io.rvi.bench.analysis.PairedRatio.rounded;

import io.rvi.bench.analysis.FewRepetitions;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureContext.Role;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.finding.Slices.Slice;
import io.rvi.bench.plan.Cell;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Gives intervals to the times of a paired benchmark that has fewer than five forks. Warming up a
 * set of JVMs takes ten times as long as measuring it, so each fork's rounds are divided into
 * consecutive periods, which serve as the measurements.
 *
 * <p>The periods of a fork share its JVMs and its minute of the host's time, so they are not
 * independent. They only estimate the spread, and the standard error counts just the forks.
 *
 * <p>Only bundles of rules version 20 have periods. Later ones have {@link Turns}.
 *
 * @param forks empty if the entry's forks are not divided
 */
record Periods(List<StoredFork> forks) {
  /** The fewest with which two forks have enough measurements. */
  static final int PER_FORK = 3;

  static final Periods NONE = new Periods(List.of());

  private static final double MEDIAN_PERCENT = 50;
  private static final double TAIL = 0.99;

  static Periods of(RunData run, JmhEntry entry) {
    return entry.rules().dividesFewForks()
            && !entry.rules().resamplesTurns()
            && entry.forks() < CitingRule.MEASUREMENTS_MIN
        ? new Periods(StoredFork.all(run, entry))
        : NONE;
  }

  /** The number of measurements that each fork provides. */
  int perFork() {
    return forks.isEmpty() ? 1 : PER_FORK;
  }

  /**
   * Returns a figure over all forks with the periods as its sample. It is unchanged if any period
   * has no value, and keeps an interval that it has.
   */
  Figure applyTo(Figure figure, Cell cell, MainFigure main) {
    Double value = figure.value();
    double[] logs =
        forks.stream().flatMapToDouble(fork -> Arrays.stream(logs(fork, cell, main))).toArray();
    if (value == null
        || figure.atLeast()
        || figure.forks() != forks.size()
        || logs.length != PER_FORK * forks.size()
        || !CitingRule.isEnough(logs.length, forks.size())
        || !Arrays.stream(logs).allMatch(Double::isFinite)) {
      return figure;
    }
    double error = Math.sqrt(StatUtils.variance(logs) / forks.size());
    double factor = Math.exp(FewRepetitions.student(logs.length - 1) * error);
    boolean hasOwn = figure.low() != null;
    return new Figure(
        value,
        figure.unit(),
        hasOwn ? figure.low() : Double.valueOf(rounded(value / factor)),
        hasOwn ? figure.high() : Double.valueOf(rounded(value * factor)),
        false,
        logs.length,
        figure.remark(),
        figure.marks());
  }

  /** Returns the logarithm of a figure in each period of a fork. */
  private static double[] logs(StoredFork fork, Cell cell, MainFigure main) {
    Stream<Slices> slices =
        main.role() == Role.BASELINE
            ? fork.baselines(cell).map(BaselineFinding::slices).flatMap(Stream::ofNullable)
            : slices(fork, cell.name());
    double[] own = logs(slices, main.kind());
    String against = main.against();
    if (against == null) {
      return own;
    }
    double[] other = logs(slices(fork, against), main.kind());
    return IntStream.range(0, Math.min(own.length, other.length))
        .mapToDouble(i -> own[i] - other[i])
        .toArray();
  }

  private static Stream<Slices> slices(StoredFork fork, String cell) {
    return fork.loads(cell).map(LoadFinding::slices).flatMap(Stream::ofNullable);
  }

  private static double[] logs(Stream<Slices> load, MainFigure.Kind kind) {
    List<Slice> all = load.findFirst().map(Slices::each).orElse(List.of());
    return IntStream.range(0, all.size() < PER_FORK ? 0 : PER_FORK)
        .mapToObj(i -> all.subList(all.size() * i / PER_FORK, all.size() * (i + 1) / PER_FORK))
        .mapToDouble(
            period ->
                kind == MainFigure.Kind.TAIL ? SliceMarks.tailNs(period, TAIL) : medianNs(period))
        .map(ns -> ns < (double) Long.MAX_VALUE ? Math.log(ns) : Double.NaN)
        .toArray();
  }

  private static double medianNs(List<Slice> period) {
    return StatUtils.percentile(
        period.stream().mapToDouble(slice -> (double) slice.p50Ns()).toArray(), MEDIAN_PERCENT);
  }
}
