package io.rvi.bench.analysis;

import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.stats.Interval;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import org.jspecify.annotations.Nullable;

/**
 * The ratio of two interleaved loads. The loads run in rounds, and each round measures a short
 * slice of each load, so that both see the same host conditions. The ratio is computed for each
 * round, and then averaged within each repetition. The repetitions' fresh clusters differ more than
 * rounds do, so the ratio's uncertainty is estimated only from the spread across repetitions. A
 * {@linkplain #difference difference} is computed in the same way.
 *
 * @param isWithinRun whether the figure's interval comes from the rounds of a single repetition
 */
public record PairedRatio(Figure figure, boolean isWithinRun) {
  /**
   * The minimum number of repetitions needed for an interval. If there is only one repetition, this
   * many rounds are needed instead.
   */
  public static final int REPETITIONS_MIN = CitingRule.MEASUREMENTS_MIN;

  /**
   * The divisor for trimming: the number of rounds divided by this value is dropped from each end
   * of the sorted values, so that a stall does not dominate the mean.
   */
  private static final int TRIMMED_PART = 5;

  private static final double NS_PER_MS = 1e6;

  /**
   * The scale on which the two values of a round are compared, and on which rounds are averaged.
   */
  private enum Scale {
    LOG_RATIO("x"),
    DIFFERENCE("ms");

    private final String unit;

    Scale(String unit) {
      this.unit = unit;
    }

    double compare(double over, double under) {
      return this == LOG_RATIO ? Math.log(over / under) : (over - under) / NS_PER_MS;
    }

    double shown(double mean) {
      return this == LOG_RATIO ? exp(mean) : rounded(mean);
    }
  }

  /**
   * One repetition of a load.
   *
   * @param set the set of clusters that ran together; only series of the same repetition and set
   *     are paired
   * @param values the median of each round; 0 if the round had no operation, and infinite if its
   *     median operation failed
   */
  public record Series(int fork, int set, List<Double> values) {
    /** Returns the series of the slices' medians, or an empty stream if {@code slices} is null. */
    public static Stream<Series> of(int fork, @Nullable Slices slices) {
      return Stream.ofNullable(slices)
          .map(
              all ->
                  new Series(
                      fork,
                      all.set(),
                      all.each().stream()
                          .map(
                              slice ->
                                  slice.p50Ns() == Long.MAX_VALUE
                                      ? Double.POSITIVE_INFINITY
                                      : (double) slice.p50Ns())
                          .toList()));
    }
  }

  /**
   * Returns the ratio with its interval if that interval was computed across repetitions, and
   * otherwise empty.
   */
  public Optional<Interval> acrossRepetitions() {
    Double low = figure.low();
    Double value = figure.value();
    Double high = figure.high();
    return isWithinRun || low == null || value == null || high == null
        ? Optional.empty()
        : Optional.of(new Interval(low, value, high));
  }

  /**
   * Whether, in any repetition, two of these loads ran in different sets of clusters and so were
   * not paired.
   */
  public static boolean wereApart(List<Series> some, List<Series> others) {
    return some.stream()
        .anyMatch(
            one ->
                others.stream()
                    .anyMatch(other -> one.fork() == other.fork() && one.set() != other.set()));
  }

  /**
   * Returns the geometric mean of the ratio over repetitions. It is empty if no repetition has both
   * loads, or if failed operations make the mean of a repetition non-finite.
   */
  public static Optional<PairedRatio> of(List<Series> over, List<Series> under) {
    return of(over, under, Scale.LOG_RATIO);
  }

  /**
   * Returns the mean difference in milliseconds between two loads whose series are in nanoseconds.
   * It is empty if no repetition has both loads, or if failed operations make the mean of a
   * repetition non-finite.
   */
  public static Optional<PairedRatio> difference(List<Series> over, List<Series> under) {
    return of(over, under, Scale.DIFFERENCE);
  }

  private static Optional<PairedRatio> of(List<Series> over, List<Series> under, Scale scale) {
    List<double[]> repetitions =
        over.stream()
            .flatMap(
                one ->
                    under.stream()
                        .filter(other -> other.fork() == one.fork() && other.set() == one.set())
                        .map(other -> rounds(one, other, scale)))
            .filter(rounds -> rounds.length > 0)
            .toList();
    double[] means = repetitions.stream().mapToDouble(PairedRatio::trimmedMean).toArray();
    int count = means.length;
    if (count == 0 || !Arrays.stream(means).allMatch(Double::isFinite)) {
      return Optional.empty();
    }
    double mean = StatUtils.mean(means);
    if (count >= REPETITIONS_MIN) {
      return Optional.of(
          new PairedRatio(
              figure(scale, mean, Math.sqrt(StatUtils.variance(means) / count), count - 1, count),
              false));
    }
    double[] rounds = repetitions.get(0);
    if (count > 1 || rounds.length < REPETITIONS_MIN) {
      return Optional.of(new PairedRatio(Figure.of(scale.shown(mean), scale.unit, count), false));
    }
    int kept = rounds.length - 2 * trimmed(rounds);
    return Optional.of(
        new PairedRatio(
            figure(scale, mean, standardError(rounds, kept), kept - 1, 1)
                .withRemark("interval within one run; fresh clusters differ by more"),
            true));
  }

  /** The ratio or difference of each round, sorted. */
  private static double[] rounds(Series over, Series under, Scale scale) {
    return IntStream.range(0, Math.min(over.values().size(), under.values().size()))
        .filter(i -> over.values().get(i) > 0 && under.values().get(i) > 0)
        .mapToDouble(i -> scale.compare(over.values().get(i), under.values().get(i)))
        .filter(value -> !Double.isNaN(value))
        .sorted()
        .toArray();
  }

  private static int trimmed(double[] sorted) {
    return sorted.length / TRIMMED_PART;
  }

  private static double trimmedMean(double[] sorted) {
    return StatUtils.mean(sorted, trimmed(sorted), sorted.length - 2 * trimmed(sorted));
  }

  /** The standard error of a trimmed mean, from the winsorized variance. */
  private static double standardError(double[] sorted, int kept) {
    double least = sorted[trimmed(sorted)];
    double most = sorted[sorted.length - 1 - trimmed(sorted)];
    double[] winsorized =
        Arrays.stream(sorted).map(value -> Math.max(least, Math.min(most, value))).toArray();
    return Math.sqrt(StatUtils.variance(winsorized) * (sorted.length - 1) / (kept * (kept - 1.0)));
  }

  private static Figure figure(
      Scale scale, double mean, double standardError, int degrees, int forks) {
    double margin = standardError * FewRepetitions.student(degrees);
    return new Figure(
        scale.shown(mean),
        scale.unit,
        scale.shown(mean - margin),
        scale.shown(mean + margin),
        false,
        forks,
        "");
  }

  /**
   * Returns the exponential of {@code log}. It is {@linkplain #rounded rounded}, as is every value
   * that is computed from logarithms.
   */
  static double exp(double log) {
    return rounded(Math.exp(log));
  }

  /**
   * Rounds to six significant digits, because {@code rvi verify} compares recomputed figures
   * exactly with the stored ones, and platforms differ in the last digits of logarithms.
   */
  public static double rounded(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(6)).doubleValue();
  }
}
