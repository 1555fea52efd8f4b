package io.rvi.bench.analysis;

import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.Slices.Slice;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import org.apache.commons.math3.special.Gamma;
import org.apache.commons.math3.stat.StatUtils;
import org.jspecify.annotations.Nullable;

/**
 * The p99 of all appends of one design, which its forks measured in turns, and its 95% interval.
 *
 * <p>A time lies in the interval if the share of appends above it may be 1%. Failed appends are
 * above every time. Slow appends come in episodes, so the variance of the share comes from runs of
 * neighbouring turns and from whole forks, and its bounds are those of a sum of weighted events
 * (the gamma interval of Fay and Feuer). The interval is then widened by the {@linkplain ForkSpread
 * margin of the median}, because another fork may be faster or slower as a whole.
 *
 * <p>A turn stores only some ranks of its times, and the others are interpolated. The p99 can
 * therefore differ by some percent from that of the raw samples, where the tail is sparse.
 *
 * <p>No sample rules out stalls that it did not meet. The upper bound <b>assumes that those would
 * delay a twelfth of a turn's appends</b>, or as many as the worst run of turns that was seen. Both
 * bounds <b>assume that stalls are about a third more or less frequent in another fork</b>, unless
 * the forks show more.
 */
public final class TailOfTurns {
  /** The time of a failed append. */
  public static final long FAILED = Long.MAX_VALUE;

  private static final double QUANTILE = 0.99;

  /** The lower bound is never below this quantile of the measured appends. */
  private static final double LOWEST_QUANTILE = 0.9;

  private static final double ERROR_EACH_SIDE = 0.025;
  private static final double NORMAL_DEVIATIONS = 1.96;
  private static final double UNSEEN_STALL_TURNS = 1.0 / 12;

  /** How much a fork's share of slow appends is expected to differ, relative to that share. */
  private static final double SHARE_DEVIATION = 1.0 / 3;

  /** One fork within this factor leaves two forks and their difference within about as much. */
  private static final double PRECISE_FACTOR = 1.25;

  private final List<List<Slice>> forks;
  private final long appends;
  private final long slowestNs;

  /** Allows for the error of a variance that is itself estimated. */
  private final double widening;

  /** A p99 and its interval. Each of them may be {@link #FAILED}. */
  public record Bounds(long lowNs, long valueNs, long highNs) {}

  /** Takes the turns of each fork in order. The forks may have different numbers of them. */
  public TailOfTurns(List<List<Slice>> forks) {
    this.forks = List.copyOf(forks);
    appends = forks.stream().mapToLong(TailOfTurns::appends).sum();
    slowestNs =
        forks.stream()
            .flatMap(List::stream)
            .flatMap(turn -> turn.slowestNs().stream())
            .filter(ns -> ns != FAILED)
            .reduce(0L, Math::max);
    int degrees = forks.stream().mapToInt(turns -> runs(turns) - 1).sum();
    widening = FewRepetitions.student(Math.max(1, degrees)) / NORMAL_DEVIATIONS;
  }

  /**
   * Whether a fork may stop measuring a design, because the limit lies outside the interval of this
   * fork alone, or because its p99 is precise.
   *
   * <p>Asking after every round favours a lucky moment. The run's interval bears that, because one
   * fork must show here what all forks together have to show there. Only a missed limit is known in
   * fewer than 31 turns.
   */
  public static boolean isKnown(List<Slice> turns, @Nullable Duration limit) {
    TailOfTurns tail = new TailOfTurns(List.of(turns));
    if (turns.size() < 2 || tail.appends == 0) {
      return false;
    }
    Bounds own = tail.ofShares();
    Bounds wide = tail.widened(own);
    boolean isDecided =
        limit != null && (wide.lowNs > limit.toNanos() || wide.highNs <= limit.toNanos());
    boolean isPrecise =
        own.highNs != FAILED
            && own.highNs <= own.valueNs * PRECISE_FACTOR
            && own.valueNs <= own.lowNs * PRECISE_FACTOR;
    return isDecided || isPrecise || own.lowNs == FAILED;
  }

  /** The number of appends in all turns. */
  public long appends() {
    return appends;
  }

  /** The p99 of all appends, or {@link #FAILED}. */
  public long valueNs() {
    return quantileNs(QUANTILE);
  }

  /** Whether the turns can give an upper bound. If not, it is {@link #FAILED}. */
  public boolean hasEnoughTurns() {
    return isSurelyRare(new Count(0, 0, 0));
  }

  /** The p99 with its interval. */
  public Bounds bounds() {
    return widened(ofShares());
  }

  private Bounds ofShares() {
    long valueNs = valueNs();
    return new Bounds(
        first(quantileNs(LOWEST_QUANTILE), valueNs, ns -> !isSurelyCommon(above(ns))),
        valueNs,
        first(valueNs, FAILED, ns -> isSurelyRare(above(ns))));
  }

  private Bounds widened(Bounds own) {
    List<double[]> turns =
        forks.stream().map(ForkSpread::logMedians).filter(logs -> logs.length > 0).toList();
    if (turns.isEmpty() || own.valueNs == FAILED) {
      return own;
    }
    double[] levels = turns.stream().mapToDouble(logs -> StatUtils.percentile(logs, 50)).toArray();
    double margin = ForkSpread.MEDIAN.margin(levels, turns);
    double value = (double) own.valueNs;
    double down = StrictMath.hypot(StrictMath.log(value / own.lowNs), margin);
    double up = StrictMath.hypot(StrictMath.log(own.highNs / value), margin);
    return new Bounds(
        Math.max(quantileNs(LOWEST_QUANTILE), Math.round(value * StrictMath.exp(-down))),
        own.valueNs,
        own.highNs == FAILED ? FAILED : Math.round(value * StrictMath.exp(up)));
  }

  private long quantileNs(double quantile) {
    long allowed = appends - (long) Math.ceil(quantile * appends);
    return first(
        0, FAILED, ns -> forks.stream().mapToLong(fork -> slower(fork, ns)).sum() <= allowed);
  }

  /** Bisects for the time from which a condition holds, and returns {@code toNs} if none does. */
  private long first(long fromNs, long toNs, LongPredicate holds) {
    long low = fromNs;
    long high = Math.min(toNs, slowestNs);
    if (low > high || !holds.test(high)) {
      return toNs;
    }
    while (low < high) {
      long middle = low + (high - low) / 2;
      if (holds.test(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /** The appends above a time, the variance of their number, and the most in any run of turns. */
  private record Count(double sum, double variance, double worstRun) {}

  private Count above(long ns) {
    double[] each = new double[forks.size()];
    double within = 0;
    double worst = 0;
    for (int fork = 0; fork < each.length; fork++) {
      List<Slice> turns = forks.get(fork);
      double[] slow = new double[runs(turns)];
      double[] all = new double[slow.length];
      for (int i = 0; i < turns.size(); i++) {
        slow[i * slow.length / turns.size()] += SliceMarks.slowerThan(turns.get(i), ns);
        all[i * slow.length / turns.size()] += turns.get(i).operations();
      }
      worst = Math.max(worst, StatUtils.max(slow));
      each[fork] = Arrays.stream(slow).sum();
      within += Math.max(each[fork], varianceOfSum(slow, all));
    }
    double between =
        varianceOfSum(each, forks.stream().mapToDouble(TailOfTurns::appends).toArray());
    double sum = Arrays.stream(each).sum();
    double predicted = within + StatUtils.sumSq(each) * SHARE_DEVIATION * SHARE_DEVIATION;
    double variance = Math.max(within, ForkSpread.moderated(predicted, between, each.length));
    return new Count(sum, variance * widening * widening, worst);
  }

  /** The number of runs of neighbouring turns. They grow longer as there are more turns. */
  private static int runs(List<Slice> turns) {
    return Math.min(turns.size(), 2 * (int) Math.sqrt(turns.size()));
  }

  /** The variance of the sum of counts, if each of their groups is drawn as a whole. */
  private static double varianceOfSum(double[] counts, double[] sizes) {
    double share = Arrays.stream(counts).sum() / Math.max(1, Arrays.stream(sizes).sum());
    double squares = 0;
    for (int i = 0; i < counts.length; i++) {
      double excess = counts[i] - share * sizes[i];
      squares += excess * excess;
    }
    return squares * counts.length / Math.max(1, counts.length - 1);
  }

  private boolean isSurelyCommon(Count count) {
    return count.sum > 0 && chanceOfRare(count.sum, count.variance) < ERROR_EACH_SIDE;
  }

  private boolean isSurelyRare(Count count) {
    int turns = forks.stream().mapToInt(List::size).sum();
    double unseen = Math.max(count.worstRun, Math.max(1, UNSEEN_STALL_TURNS * appends / turns));
    return chanceOfRare(count.sum + unseen, count.variance + unseen * unseen) > 1 - ERROR_EACH_SIDE;
  }

  /** The chance that a gamma-distributed count is at most 1% of the appends. */
  private double chanceOfRare(double mean, double variance) {
    return Gamma.regularizedGammaP(
        mean * mean / variance, (1 - QUANTILE) * appends * mean / variance);
  }

  private static long slower(List<Slice> turns, long ns) {
    return turns.stream().mapToLong(turn -> SliceMarks.slowerThan(turn, ns)).sum();
  }

  private static long appends(List<Slice> turns) {
    return turns.stream().mapToLong(Slice::operations).sum();
  }
}
