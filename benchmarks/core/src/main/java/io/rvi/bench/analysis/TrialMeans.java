package io.rvi.bench.analysis;

import io.rvi.bench.figure.Figure;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.Bootstrap;
import io.rvi.bench.stats.Interval;
import io.rvi.bench.stats.IntervalKind;
import java.util.Arrays;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Computes means of trials that share clusters. With few trials, a bootstrap interval is too
 * narrow, so it is widened to Student's t interval. Each array holds the trials of one cluster, and
 * none is empty.
 *
 * @param seed the seed of the bootstrap
 * @param widens whether the interval is widened; false for older bundles, whose version of the
 *     analysis rules stored the plain bootstrap interval
 */
public record TrialMeans(long seed, boolean widens) {

  /** Creates an instance with a plan's seed and rules. */
  public static TrialMeans of(Plan plan) {
    return new TrialMeans(plan.seed(), Rules.of(plan).limitsClaimsToSamples());
  }

  /**
   * The mean in milliseconds, with an interval if there are enough trials and clusters. The
   * interval extends below zero only if the value of some trial is negative.
   */
  public Figure mean(double[][] clusters) {
    double[] trials = trials(clusters);
    if (!LoadFigures.hasInterval(trials.length, clusters.length)) {
      return Figure.of(Arrays.stream(trials).average().orElseThrow(), "ms", trials.length);
    }
    Interval resampled = new Bootstrap(seed).hierarchicalMean(clusters);
    double mean = resampled.estimate();
    double margin = margin(clusters);
    double least = StatUtils.min(trials) < 0 ? Double.NEGATIVE_INFINITY : 0;
    Interval wide = extend(resampled, Math.max(least, mean - margin), mean + margin);
    Interval stored = widens ? wide : resampled;
    return new Figure(mean, "ms", stored.low(), stored.high(), false, trials.length, "")
        .withIntervalKind(
            stored.equals(wide) ? LoadFigures.coverage(clusters.length) : IntervalKind.TOO_NARROW);
  }

  /**
   * Returns the ratio of the means of two independent samples. Each sample must have two or more
   * values, all of them positive.
   */
  public Interval ratio(double[][] over, double[][] under) {
    Interval resampled = new Bootstrap(seed).ratioOfMeans(over, under);
    if (!widens) {
      return resampled;
    }
    // A relative margin approximates the margin of the logarithm, so the two relative margins add
    // in quadrature.
    double factor =
        Math.exp(
            Math.hypot(
                margin(over) / StatUtils.mean(trials(over)),
                margin(under) / StatUtils.mean(trials(under))));
    return extend(resampled, resampled.estimate() / factor, resampled.estimate() * factor);
  }

  private static Interval extend(Interval interval, double low, double high) {
    return new Interval(
        Math.min(interval.low(), PairedRatio.rounded(low)),
        interval.estimate(),
        Math.max(interval.high(), PairedRatio.rounded(high)));
  }

  /**
   * Returns the half-width of Student's t interval over the trials. If there are enough clusters,
   * the half-width over the clusters is computed too, and the larger of the two is returned.
   */
  static double margin(double[][] clusters) {
    double[] trials = trials(clusters);
    double overTrials =
        FewRepetitions.student(trials.length - 1)
            * Math.sqrt(StatUtils.variance(trials) / trials.length);
    int count = clusters.length;
    if (count < LoadFigures.CLUSTERS_TO_GENERALIZE) {
      return overTrials;
    }
    // Clusters may differ in size, so weight each by its number of trials, as the mean does.
    double mean = StatUtils.mean(trials);
    double[] deviations =
        Arrays.stream(clusters)
            .mapToDouble(own -> StatUtils.sum(own) - own.length * mean)
            .toArray();
    double error = Math.sqrt(StatUtils.sumSq(deviations) * count / (count - 1)) / trials.length;
    return Math.max(overTrials, FewRepetitions.student(count - 1) * error);
  }

  private static double[] trials(double[][] clusters) {
    return Arrays.stream(clusters).flatMapToDouble(Arrays::stream).toArray();
  }
}
