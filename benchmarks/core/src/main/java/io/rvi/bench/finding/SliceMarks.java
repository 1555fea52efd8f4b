package io.rvi.bench.finding;

import io.rvi.bench.finding.Slices.Slice;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Summarizes the slices of a load, which are the short periods in which it was measured. It also
 * finds the marks (warnings about a measurement) that follow from the slices.
 */
public final class SliceMarks {
  /**
   * The fewest repetitions that can show a trend. Two are not enough, because they drift in the
   * same direction by chance half of the time.
   */
  public static final int TREND_REPETITIONS_MIN = 3;

  /**
   * The one-sided confidence level of the trend test. Both directions are tested, so noise alone is
   * mistaken for a trend in at most 2% of the loads.
   */
  private static final double TREND_CONFIDENCE = 0.99;

  private static final double SAME_SIGN_SHARE = 0.8;

  /**
   * The smallest ratio between the latencies of the first and last slice that counts as a trend.
   * Comparisons treat latencies with a smaller ratio as equal.
   */
  private static final double TREND_FACTOR = 1.1;

  private static final int FEW = 2;

  /**
   * The fewest slices needed to look for outliers. With fewer, the two worst slices are too large a
   * share of the load to count as outliers.
   */
  private static final int SLICES_MIN = 6;

  /**
   * The worst slices determine a percentile only if removing them lowers it by at least this
   * factor.
   */
  private static final double TAIL_FACTOR = 1.5;

  private SliceMarks() {}

  /** Summarizes response times, with {@link Long#MAX_VALUE} for a failed operation. */
  public static Slice slice(long[] responsesNs) {
    long[] sorted = responsesNs.clone();
    Arrays.sort(sorted);
    return slice(sorted.length, rank -> sorted[(int) rank - 1]);
  }

  /** Summarizes response times that are given by their rank, from 1 for the fastest. */
  public static Slice slice(long count, LongUnaryOperator atRank) {
    List<Long> slowest = new ArrayList<>();
    for (long rank = 1; rank <= count; rank = nextRank(rank)) {
      slowest.add(atRank.applyAsLong(count - rank + 1));
    }
    return new Slice(count, count == 0 ? 0 : atRank.applyAsLong((count + 1) / 2), slowest);
  }

  /**
   * Splits the measured part of one round into consecutive slices of equal size, and summarizes
   * each slice.
   */
  public static List<Slice> parts(LoadResult round, int count) {
    OperationLog log = round.operations();
    long[] all =
        IntStream.range(log.size() - (int) round.intended(), log.size())
            .mapToLong(
                i -> log.outcome(i) == Outcome.COMMITTED ? log.responseNs(i) : Long.MAX_VALUE)
            .toArray();
    return IntStream.range(0, count)
        .mapToObj(
            i ->
                slice(
                    Arrays.copyOfRange(all, all.length * i / count, all.length * (i + 1) / count)))
        .toList();
  }

  private static long nextRank(long rank) {
    return rank + Math.max(1, rank / 2);
  }

  /** The slices of each load that has them. */
  public static List<Slices> of(List<LoadFinding> loads) {
    return loads.stream().flatMap(load -> Stream.ofNullable(load.slices())).toList();
  }

  /** Returns the mark {@code NOT STEADY} if these repetitions of one load share a trend. */
  public static List<Mark> ofTrend(List<LoadFinding> loads) {
    return shareTrend(of(loads)) ? List.of(Mark.NOT_STEADY) : List.of();
  }

  /**
   * Whether latency drifted in the same direction in the repetitions. An unfinished warm-up causes
   * such a drift, whereas host noise moves latency in either direction.
   */
  public static boolean shareTrend(List<Slices> repetitions) {
    double[] changes =
        repetitions.stream().mapToDouble(SliceMarks::logChange).filter(Double::isFinite).toArray();
    int count = changes.length;
    if (count < TREND_REPETITIONS_MIN) {
      return false;
    }
    double mean = StatUtils.mean(changes);
    double margin =
        new TDistribution(null, count - 1.0).inverseCumulativeProbability(TREND_CONFIDENCE)
            * Math.sqrt(StatUtils.variance(changes) / count);
    return Math.abs(mean) > Math.max(margin, Math.log(TREND_FACTOR))
        && Arrays.stream(changes).filter(change -> change * mean > 0).count()
            >= SAME_SIGN_SHARE * count;
  }

  /**
   * Returns the change in the logarithm of latency from the first slice to the last. It uses the
   * Theil-Sen slope, which is robust to stalls.
   */
  private static double logChange(Slices slices) {
    double[] logs =
        slices.each().stream()
            .mapToLong(Slice::p50Ns)
            .filter(ns -> ns > 0)
            .mapToDouble(ns -> Math.log((double) ns))
            .toArray();
    DoubleStream.Builder slopes = DoubleStream.builder();
    for (int later = 1; later < logs.length; later++) {
      for (int earlier = 0; earlier < later; earlier++) {
        slopes.add((logs[later] - logs[earlier]) / (later - earlier));
      }
    }
    return StatUtils.percentile(slopes.build().toArray(), 50) * (logs.length - 1);
  }

  /**
   * Whether one or two slices determine a percentile. They do if they hold most of the operations
   * slower than the percentile, and the percentile would be a third lower without them.
   */
  public static boolean isFromFewSlices(List<Slices> loads, double quantile, long valueNs) {
    List<Slice> worstFirst =
        loads.stream()
            .flatMap(load -> load.each().stream())
            .sorted(Comparator.comparingLong((Slice slice) -> -reaching(slice, valueNs)))
            .toList();
    if (quantile <= 0.5 || worstFirst.size() < SLICES_MIN) {
      return false;
    }
    List<Slice> rest = worstFirst.subList(FEW, worstFirst.size());
    if (reaching(worstFirst.subList(0, FEW), valueNs) <= reaching(rest, valueNs)) {
      return false;
    }
    return reaching(rest, (long) (valueNs / TAIL_FACTOR))
        < (1 - quantile) * rest.stream().mapToLong(Slice::operations).sum();
  }

  /**
   * Returns a tail percentile over several slices, or 0 if they are empty. It is approximate,
   * because a slice stores only the times at certain ranks.
   */
  public static long tailNs(List<Slice> slices, double quantile) {
    double above = (1 - quantile) * slices.stream().mapToLong(Slice::operations).sum();
    return slices.stream()
        .flatMap(slice -> slice.slowestNs().stream())
        .sorted(Comparator.reverseOrder())
        .filter(timeNs -> reaching(slices, timeNs) > above)
        .findFirst()
        .orElse(0L);
  }

  /**
   * Counts the operations that failed or took longer than a time. The count is exact up to four.
   * Between the ranks that a slice stores, it assumes that the tail falls exponentially.
   */
  public static long slowerThan(Slice slice, long timeNs) {
    long rank = 0;
    long previousNs = 0;
    for (long slowNs : slice.slowestNs()) {
      long next = nextRank(rank);
      if (slowNs <= timeNs) {
        if (next == rank + 1) {
          return rank;
        }
        double part =
            previousNs == Long.MAX_VALUE
                ? 0.5
                : (double) (previousNs - timeNs) / (previousNs - slowNs);
        return Math.min(next - 1, (long) (rank * StrictMath.pow((double) next / rank, part)));
      }
      rank = next;
      previousNs = slowNs;
    }
    return rank == 0 ? 0 : slice.operations();
  }

  private static long reaching(List<Slice> slices, long timeNs) {
    return slices.stream().mapToLong(slice -> reaching(slice, timeNs)).sum();
  }

  /**
   * Counts the operations that took at least this long. The count is approximate, because a slice
   * stores only the times at certain ranks.
   */
  private static long reaching(Slice slice, long timeNs) {
    long count = 0;
    for (long slowNs : slice.slowestNs()) {
      if (slowNs >= timeNs) {
        count = nextRank(count);
      }
    }
    return count;
  }
}
