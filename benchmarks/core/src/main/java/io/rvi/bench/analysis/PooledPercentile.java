package io.rvi.bench.analysis;

import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.SlowestTimes;
import io.rvi.bench.stats.Interval;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.stats.SampleSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Computes a percentile over the operations of all repetitions together. It is used when a single
 * repetition is too short for that percentile. The interval is computed by resampling whole
 * repetitions, because the operations within a repetition are not independent.
 */
public final class PooledPercentile {
  private static final double NS_PER_MS = 1e6;
  private static final long FAILED = Long.MAX_VALUE;

  private PooledPercentile() {}

  /**
   * The number of operations that a percentile is pooled over, based on the times that the findings
   * store.
   */
  public static long operations(double quantile, List<LoadFinding> loads) {
    return operations(quantile, loads, stored(loads));
  }

  /**
   * The number of operations that a percentile of these loads is pooled over, or 0 if {@link #of}
   * would return empty.
   */
  public static long operations(
      double quantile, List<LoadFinding> loads, List<SlowestTimes> times) {
    long[] each = times.stream().mapToLong(SlowestTimes::operations).toArray();
    long all = Arrays.stream(each).sum();
    boolean isPooled =
        each.length == loads.size()
            && loads.stream().noneMatch(LoadFinding::saturated)
            && !Arrays.stream(each).allMatch(count -> SampleSize.carries(quantile, count))
            && SampleSize.carries(quantile, all);
    return isPooled ? all : 0;
  }

  /**
   * Returns the pooled p99 from the times that the findings store. It is empty in the same cases as
   * {@link #of}.
   */
  public static Optional<Figure> p99(List<LoadFinding> loads, LoadFigures rules) {
    return of(0.99, loads, stored(loads), rules);
  }

  private static List<SlowestTimes> stored(List<LoadFinding> loads) {
    return loads.stream().flatMap(one -> Stream.ofNullable(one.slowest())).toList();
  }

  /**
   * Returns the pooled percentile in milliseconds. It is empty if a load missed its rate, if the
   * times of a load are missing, if every repetition has enough operations without pooling, or if
   * all repetitions together have too few.
   *
   * @param times the slowest times of each load
   */
  public static Optional<Figure> of(
      double quantile, List<LoadFinding> loads, List<SlowestTimes> times, LoadFigures rules) {
    long operations = operations(quantile, loads, times);
    if (operations == 0) {
      return Optional.empty();
    }
    int forks = loads.size();
    int[] once = new int[forks];
    Arrays.fill(once, 1);
    Ranking responses = new Ranking(quantile, times, SlowestTimes::responseNs);
    Ranking services = new Ranking(quantile, times, SlowestTimes::serviceNs);
    long valueNs = responses.at(once);
    String remark = remark(operations);
    List<Mark> marks =
        Mark.union(Mark.ofPooled(marksOfEach(quantile, loads)), SliceMarks.ofTrend(loads));
    if (SliceMarks.isFromFewSlices(SliceMarks.of(loads), quantile, valueNs)) {
      marks = Mark.union(marks, List.of(Mark.FEW_SLICES));
    }
    if (valueNs == FAILED) {
      return Optional.of(amongFailed(quantile, loads, remark, marks));
    }
    Figure figure = figure(responses, valueNs, rules.areEnough(loads), rules.seed(), remark);
    boolean isLate =
        Percentile.measured(quantile, valueNs, operations, services.at(once)).senderLate();
    return Optional.of(
        responses.isExact && services.isExact
            ? figure.withMarks(marks).withMarks(isLate ? List.of(Mark.SENDER_LATE) : List.of())
            : tooSlow());
  }

  /**
   * Returns each load's own marks for a pooled percentile. They exclude {@code SENDER_LATE} and
   * {@code FEW_SLICES}, which are derived from the pooled times.
   */
  public static List<List<Mark>> marksOfEach(double quantile, List<LoadFinding> loads) {
    // This placeholder has no service time, which rules out the first mark, and it counts as having
    // too few samples, which rules out the second.
    Percentile punctual = Percentile.unmeasured(quantile);
    return loads.stream().map(load -> load.marks(punctual)).toList();
  }

  /**
   * Returns the pooled percentile of times that are not stored in a finding. The result has no
   * marks. {@code times} has one entry for each repetition.
   *
   * @param deadline the lower bound on the time of a failed operation
   */
  public static Figure ofTimes(
      double quantile, List<SlowestTimes> times, Duration deadline, LoadFigures rules) {
    int forks = times.size();
    int[] once = new int[forks];
    Arrays.fill(once, 1);
    Ranking responses = new Ranking(quantile, times, SlowestTimes::responseNs);
    long valueNs = responses.at(once);
    String remark = remark(times.stream().mapToLong(SlowestTimes::operations).sum());
    if (valueNs == FAILED) {
      return Figure.atLeast(deadline.toNanos() / NS_PER_MS, "ms", forks).withRemark(remark);
    }
    Figure figure = figure(responses, valueNs, forks >= rules.forksNeeded(), rules.seed(), remark);
    return responses.isExact ? figure : tooSlow();
  }

  /**
   * Returns the percentile of all these operations. It is empty if it falls among failed ones, or
   * depends on times that were not stored.
   */
  public static OptionalLong valueNs(double quantile, List<SlowestTimes> times) {
    int[] once = new int[times.size()];
    Arrays.fill(once, 1);
    Ranking responses = new Ranking(quantile, times, SlowestTimes::responseNs);
    long valueNs = responses.at(once);
    return responses.isExact && valueNs != FAILED ? OptionalLong.of(valueNs) : OptionalLong.empty();
  }

  private static Figure figure(
      Ranking responses, long valueNs, boolean hasInterval, long seed, String remark) {
    int forks = responses.forks.size();
    Figure figure = Figure.of(valueNs / NS_PER_MS, "ms", forks).withRemark(remark);
    if (!hasInterval) {
      return figure;
    }
    Interval interval = FewRepetitions.bootstrap(seed, forks).ofForks(forks, responses::at);
    double low = interval.low() / NS_PER_MS;
    double high = interval.high() / NS_PER_MS;
    return interval.high() >= (double) FAILED
        ? figure.withRemark(remark + "; its interval reaches failed operations")
        : new Figure(valueNs / NS_PER_MS, "ms", low, high, false, forks, remark);
  }

  private static String remark(long operations) {
    return "pooled over " + operations + " operations";
  }

  private static Figure tooSlow() {
    return Figure.missing("ms", "one repetition is too slow to pool; raise duration");
  }

  /**
   * Returns the figure for a percentile that falls among failed operations. It takes the lower
   * bound from a single load: if more than 1% of all operations failed, then more than 1% failed in
   * at least one load.
   */
  private static Figure amongFailed(
      double quantile, List<LoadFinding> loads, String remark, List<Mark> marks) {
    return loads.stream()
        .map(LoadFinding::p99)
        .filter(own -> own.quantile() == quantile && own.atLeast())
        .findFirst()
        .map(deadline -> Figure.atLeast(deadline.valueNs() / NS_PER_MS, "ms", loads.size()))
        .map(bound -> bound.withRemark(remark).withMarks(marks))
        .orElse(Figure.missing("ms", "lies among operations that failed"));
  }

  /**
   * Describes the operation counts, such as {@code pooled over 6000 to 6600 operations}. It is
   * empty if no count is above 0.
   */
  public static Optional<String> inWords(LongStream operations) {
    LongSummaryStatistics sizes = operations.filter(count -> count > 0).summaryStatistics();
    String least = sizes.getMin() == sizes.getMax() ? "" : sizes.getMin() + " to ";
    return sizes.getCount() == 0
        ? Optional.empty()
        : Optional.of("pooled over " + least + sizes.getMax() + " operations");
  }

  /**
   * Finds the nearest-rank percentile of any resample of the repetitions, by counting down from the
   * slowest operation.
   */
  private static final class Ranking {
    private final double quantile;
    private final List<SlowestTimes> forks;
    private final Time[] descending;

    /** True as long as no result has depended on a time that was not stored. */
    private boolean isExact = true;

    /**
     * One stored time. {@code hidesMore} means that its repetition has further times that were not
     * stored, none of them longer than this one.
     */
    private record Time(long ns, int fork, boolean hidesMore) {}

    Ranking(double quantile, List<SlowestTimes> forks, Function<SlowestTimes, List<Long>> which) {
      this.quantile = quantile;
      this.forks = forks;
      List<Time> all = new ArrayList<>();
      for (int fork = 0; fork < forks.size(); fork++) {
        SlowestTimes one = forks.get(fork);
        List<Long> times = which.apply(one);
        boolean isCut = one.failed() + times.size() < one.operations();
        for (int i = 0; i < times.size(); i++) {
          all.add(new Time(times.get(i), fork, isCut && i == times.size() - 1));
        }
      }
      all.sort(Comparator.comparingLong(Time::ns).reversed());
      descending = all.toArray(Time[]::new);
    }

    /**
     * Returns the percentile of a resample. {@code draws} gives the number of times that each
     * repetition was drawn.
     */
    long at(int[] draws) {
      long operations = 0;
      long passed = 0;
      for (int fork = 0; fork < draws.length; fork++) {
        operations += draws[fork] * forks.get(fork).operations();
        passed += draws[fork] * forks.get(fork).failed();
      }
      long above = operations - Math.max(1, (long) Math.ceil(quantile * operations));
      if (passed > above) {
        return FAILED;
      }
      long hiddenMaxNs = 0;
      for (Time time : descending) {
        passed += draws[time.fork()];
        if (passed > above) {
          isExact &= hiddenMaxNs <= time.ns();
          return time.ns();
        }
        if (time.hidesMore() && draws[time.fork()] > 0) {
          hiddenMaxNs = Math.max(hiddenMaxNs, time.ns());
        }
      }
      isExact = false;
      return 0;
    }
  }
}
