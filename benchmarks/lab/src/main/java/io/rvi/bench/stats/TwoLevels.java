package io.rvi.bench.stats;

import java.util.Arrays;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Splits a benchmark's variance into two levels, forks and iterations within a fork (Kalibera and
 * Jones, "Rigorous benchmarking in reasonable time").
 *
 * @param forks the number of forks, 2 or more
 * @param iterations the number of iterations per fork, 2 or more
 * @param mean the mean of all values
 * @param withinForks S1 squared: the mean of the variances within forks
 * @param ofForkMeans S2 squared: the variance of the fork means
 */
public record TwoLevels(
    int forks, int iterations, double mean, double withinForks, double ofForkMeans) {
  private static final double UPPER = 0.975;

  /**
   * Computes the variances from measurements.
   *
   * @param values one array per fork, all of the same length
   */
  public static TwoLevels of(double[][] values) {
    int iterations = values.length == 0 ? 0 : values[0].length;
    if (values.length < 2 || iterations < 2) {
      throw new IllegalArgumentException("variation needs 2 forks of 2 iterations or more");
    }
    if (Arrays.stream(values).anyMatch(fork -> fork.length != iterations)) {
      throw new IllegalArgumentException("forks differ in their number of iterations");
    }
    double[] means = Arrays.stream(values).mapToDouble(StatUtils::mean).toArray();
    double[] variances = Arrays.stream(values).mapToDouble(StatUtils::variance).toArray();
    return new TwoLevels(
        values.length,
        iterations,
        StatUtils.mean(means),
        StatUtils.mean(variances),
        StatUtils.variance(means));
  }

  /**
   * Returns T2 squared, which is the part of the variance between forks that the variance between
   * iterations does not explain. The result is at least 0.
   */
  public double betweenForks() {
    return Math.max(0, ofForkMeans - withinForks / iterations);
  }

  /** Returns the half-width of the mean's 95% confidence interval, with forks as the samples. */
  public double halfWidth() {
    return student(forks) * Math.sqrt(ofForkMeans / forks);
  }

  /**
   * Returns the ratio of this mean to another, with its 95% confidence interval (Fieller).
   *
   * @throws ArithmeticException if the denominator's interval includes 0, so that no finite
   *     interval exists
   */
  public Interval ratioTo(TwoLevels denominator) {
    double student = student(Math.min(forks, denominator.forks));
    double varianceAbove = ofForkMeans / forks;
    double varianceBelow = denominator.ofForkMeans / denominator.forks;
    double ratio = mean / denominator.mean;
    double g = student * student * varianceBelow / (denominator.mean * denominator.mean);
    if (g >= 1) {
      throw new ArithmeticException("the denominator cannot be told from 0");
    }
    double centre = ratio / (1 - g);
    double half =
        student
            / (Math.abs(denominator.mean) * (1 - g))
            * Math.sqrt(varianceAbove + ratio * ratio * varianceBelow - g * varianceAbove);
    return new Interval(centre - half, ratio, centre + half);
  }

  /**
   * Returns the optimal number of iterations per fork.
   *
   * @param forkCost the cost of one more fork, including its warm-up
   * @param iterationCost the cost of one more iteration, in the same unit
   * @param withinForks the variance between iterations, T1 squared
   * @param betweenForks the variance between forks, T2 squared, above 0
   */
  public static int bestIterations(
      double forkCost, double iterationCost, double withinForks, double betweenForks) {
    return (int) Math.ceil(Math.sqrt(forkCost / iterationCost * withinForks / betweenForks));
  }

  private static double student(int samples) {
    return new TDistribution(samples - 1).inverseCumulativeProbability(UPPER);
  }
}
