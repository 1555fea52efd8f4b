package io.rvi.bench.internal.figures;

import io.rvi.bench.experiment.Figure;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.stored.plan.Rules;
import io.rvi.bench.stats.Bootstrap;
import io.rvi.bench.stats.Interval;
import io.rvi.bench.stats.IntervalKind;
import java.util.Arrays;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Means of trials that share clusters. A bootstrap of few trials is too narrow, so its interval is
 * widened to Student's t interval. Each array holds the trials of one cluster, and none is empty.
 *
 * @param seed the seed of the bootstrap
 * @param widens whether the interval is widened; false for the rules versions that stored the plain
 *     bootstrap interval
 */
public record TrialMeans(long seed, boolean widens) {

  /** Creates an instance with a plan's seed and rules. */
  public static TrialMeans of(Plan plan) {
    return new TrialMeans(plan.seed(), Rules.of(plan).limitsClaimsToSamples());
  }

  /**
   * The mean in milliseconds, with an interval if there are enough trials and clusters. The
   * interval reaches below zero only if a trial does.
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

  /** The ratio of the means of two independent samples, each of two or more positive values. */
  public Interval ratio(double[][] over, double[][] under) {
    Interval resampled = new Bootstrap(seed).ratioOfMeans(over, under);
    if (!widens) {
      return resampled;
    }
    // Relative margins are margins of the logarithms, and those add in quadrature.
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
   * Returns the half-width of Student's t interval over the trials. With enough clusters, it
   * returns the half-width over the clusters instead if that is larger.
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
    // Each cluster has the same weight as in the mean, so clusters may differ in size.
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
