package io.rvi.bench.stats;

import java.util.Arrays;

/**
 * Compares two sets of forks by the ratio of their medians. The verdict uses an equivalence band,
 * which is declared before the run. A difference within the band is considered too small to matter.
 *
 * @param ratio the numerator's median over the denominator's, with its 95% confidence interval
 * @param band the half-width of the band around 1, such as 0.1 for plus or minus 10%
 * @param a12 the probability that a numerator fork exceeds a denominator fork, with ties counted as
 *     half (Vargha and Delaney)
 */
public record Comparison(Interval ratio, double band, double a12) {
  /** The band that is used unless another is declared. */
  public static final double DEFAULT_BAND = 0.10;

  /** The conclusion of a comparison of times. */
  public enum Verdict {
    /** The interval lies below the band: the numerator's times are shorter. */
    FASTER,
    /** The interval lies above the band. */
    SLOWER,
    /** The interval lies within the band. */
    EQUIVALENT,
    /** The interval crosses an edge of the band, so more forks are needed. */
    INCONCLUSIVE
  }

  /**
   * Compares two sets of times.
   *
   * @param numerator one value per fork
   * @param denominator one positive value per fork
   * @param band above 0, below 1
   * @param seed the bootstrap's seed
   */
  public static Comparison of(double[] numerator, double[] denominator, double band, long seed) {
    if (!(band > 0 && band < 1)) {
      throw new IllegalArgumentException("a band is above 0 and below 1, not " + band);
    }
    return new Comparison(
        new Bootstrap(seed).ratioOfMedians(numerator, denominator),
        band,
        a12(numerator, denominator));
  }

  /** Classifies the ratio's interval against the band. */
  public Verdict verdict() {
    if (ratio.high() < 1 - band) {
      return Verdict.FASTER;
    }
    if (ratio.low() > 1 + band) {
      return Verdict.SLOWER;
    }
    boolean within = ratio.low() >= 1 - band && ratio.high() <= 1 + band;
    return within ? Verdict.EQUIVALENT : Verdict.INCONCLUSIVE;
  }

  private static double a12(double[] one, double[] other) {
    double wins =
        Arrays.stream(one)
            .map(
                value ->
                    Arrays.stream(other)
                        .map(against -> value > against ? 1 : value == against ? 0.5 : 0)
                        .sum())
            .sum();
    return wins / ((double) one.length * other.length);
  }
}
