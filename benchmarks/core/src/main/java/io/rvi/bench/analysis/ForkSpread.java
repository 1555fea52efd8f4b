package io.rvi.bench.analysis;

import io.rvi.bench.finding.Slices.Slice;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;

/**
 * The 95% margin of a median or a ratio that is averaged over few forks, each measured in turns.
 *
 * <p>Two forks say too little about how much forks differ, so no useful interval is free of
 * assumptions. This one <b>assumes that noise from fork to fork is in proportion to noise from turn
 * to turn</b>, which many turns measure well. It averages the variance that this predicts with the
 * one that the forks show, and gives the prediction the weight of four more forks (a moderated t).
 * It never takes less than the forks show, and with more forks the assumption fades. The interval
 * is too narrow if forks differ by over twice the prediction, and those at hand happen to agree.
 */
public enum ForkSpread {
  /** A fork's median is expected to stray as far as that of a single turn, as the host drifts. */
  MEDIAN(1, 0.05),
  /** Both sides of a ratio share the host's drift, which leaves the luck of their clusters. */
  RATIO(0.1, 0.03);

  /** The degrees of freedom that the predicted variance counts for. */
  private static final int ASSUMED_DEGREES = 4;

  /** So many neighbouring turns count as one independent turn. */
  private static final double CORRELATED_TURNS = 2;

  /** The interquartile range of a normal distribution, in standard deviations. */
  private static final double QUARTILES_APART = 1.349;

  private final double shareOfTurnVariance;

  /** The standard deviation of the forks' logarithms that is expected even with equal turns. */
  private final double deviationMin;

  ForkSpread(double shareOfTurnVariance, double deviationMin) {
    this.deviationMin = deviationMin;
    this.shareOfTurnVariance = shareOfTurnVariance;
  }

  /**
   * Returns the half-width of the interval, as a logarithm.
   *
   * @param forks the logarithm of each fork's value
   * @param turns for each fork, the logarithm of the value in each turn; at least one
   */
  public double margin(double[] forks, List<double[]> turns) {
    double perTurn = turns.stream().mapToDouble(one -> 1.0 / one.length).average().orElseThrow();
    double predicted =
        turnVariance(turns) * (shareOfTurnVariance + CORRELATED_TURNS * perTurn)
            + deviationMin * deviationMin;
    double variance = moderated(predicted, StatUtils.variance(forks), forks.length);
    return FewRepetitions.student(ASSUMED_DEGREES + forks.length - 1)
        * Math.sqrt(variance / forks.length);
  }

  static double moderated(double predicted, double observed, int forks) {
    double sum = ASSUMED_DEGREES * predicted + (forks - 1) * observed;
    return Math.max(observed, sum / (ASSUMED_DEGREES + forks - 1));
  }

  /** Uses quartiles, because a stall moves the median of a turn but not that of its fork. */
  private static double turnVariance(List<double[]> turns) {
    double[] residuals =
        turns.stream()
            .flatMapToDouble(
                fork -> {
                  double level = StatUtils.percentile(fork, 50);
                  return Arrays.stream(fork).map(turn -> turn - level);
                })
            .toArray();
    double range = StatUtils.percentile(residuals, 75) - StatUtils.percentile(residuals, 25);
    return range * range / (QUARTILES_APART * QUARTILES_APART);
  }

  /** The logarithms of the turns' medians, without turns that are empty or mostly failed. */
  public static double[] logMedians(List<Slice> turns) {
    return turns.stream().mapToDouble(ForkSpread::logMedian).filter(Double::isFinite).toArray();
  }

  /** The logarithms of the ratios of two designs' medians, in the rounds that both took part in. */
  public static double[] logRatios(List<Slice> over, List<Slice> under) {
    return IntStream.range(0, Math.min(over.size(), under.size()))
        .mapToDouble(round -> logMedian(over.get(round)) - logMedian(under.get(round)))
        .filter(Double::isFinite)
        .toArray();
  }

  private static double logMedian(Slice turn) {
    return turn.p50Ns() == Long.MAX_VALUE ? Double.NaN : StrictMath.log((double) turn.p50Ns());
  }
}
