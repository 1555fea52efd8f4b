package io.rvi.bench.model;

import java.util.Arrays;
import java.util.function.DoubleBinaryOperator;

/**
 * A distribution as a table of values and their probabilities, used to compute sums of independent
 * delays. The table is finer towards the upper tail. Up to p99.9, its quantiles are within 1% of
 * the exact ones.
 */
final class DiscreteDistribution {
  /** The table size. It gives 125 steps each time the tail probability falls by a factor of e. */
  private static final int STEPS = 1_500;

  /**
   * The table size for each operand of a sum. It is smaller than {@code STEPS}, because a sum must
   * sort all pairs of points.
   */
  private static final int SUMMAND_STEPS = 400;

  /**
   * The table extends to a tail probability of exp(-DEPTH). Its last step covers the remaining
   * tail.
   */
  private static final double DEPTH = 12;

  /** The number of points that approximate a uniformly distributed residual time. */
  private static final int RESIDUALS = 8;

  private static final int HALVINGS = 60;

  private final double[] values;
  private final double[] cumulated;

  /**
   * Builds the table from unsorted values and their probabilities, and merges equal values. Both
   * arrays are overwritten.
   */
  private DiscreteDistribution(double[] points, double[] shares) {
    sort(points, shares, 0, points.length);
    int count = 0;
    double sum = 0;
    for (int i = 0; i < points.length; i++) {
      sum += shares[i];
      if (count == 0 || points[count - 1] < points[i]) {
        count++;
      }
      points[count - 1] = points[i];
      shares[count - 1] = sum;
    }
    this.values = Arrays.copyOf(points, count);
    this.cumulated = Arrays.copyOf(shares, count);
  }

  /**
   * Sorts both arrays by the values of the first, with a stable merge sort. The sum of two
   * distributions has too many points to sort as boxed objects.
   */
  private static void sort(double[] points, double[] shares, int from, int to) {
    int ascending = from + 1;
    while (ascending < to && points[ascending - 1] <= points[ascending]) {
      ascending++;
    }
    if (ascending >= to) {
      return;
    }
    int right = (from + to) / 2;
    sort(points, shares, from, right);
    sort(points, shares, right, to);
    double[] leftPoints = Arrays.copyOfRange(points, from, right);
    double[] leftShares = Arrays.copyOfRange(shares, from, right);
    int left = 0;
    for (int at = from; left < leftPoints.length; at++) {
      boolean isRight = right < to && points[right] < leftPoints[left];
      points[at] = isRight ? points[right] : leftPoints[left];
      shares[at] = isRight ? shares[right++] : leftShares[left++];
    }
  }

  /** Returns a constant delay of zero. */
  static DiscreteDistribution none() {
    return new DiscreteDistribution(new double[] {0}, new double[] {1});
  }

  /** Discretizes a delay. */
  static DiscreteDistribution of(DelayDistribution delay) {
    return of(delay, STEPS);
  }

  private static DiscreteDistribution of(DelayDistribution delay, int steps) {
    double[] points = new double[steps];
    double[] shares = new double[steps];
    double step = DEPTH / steps;
    for (int i = 0; i < steps; i++) {
      double from = -Math.expm1(-i * step);
      double to = i == steps - 1 ? 1 : -Math.expm1(-(i + 1) * step);
      points[i] = delay.quantile(-Math.expm1(-(i + 0.5) * step));
      shares[i] = to - from;
    }
    return new DiscreteDistribution(points, shares);
  }

  /**
   * Adds the wait for an operation that is already in flight. This models a server that runs one
   * operation at a time, with durations from this distribution. The server batches all requests
   * that arrive during an operation into the next operation. A request that finds the server busy
   * first waits for the remaining time, which is uniformly distributed.
   *
   * @param rate the arrival rate of requests
   */
  DiscreteDistribution behindOneUnderWay(double rate) {
    double[] points = new double[values.length * (RESIDUALS + 1)];
    double[] shares = new double[points.length];
    int at = 0;
    for (int i = 0; i < values.length; i++) {
      double busy = Math.min(1, rate * values[i]);
      points[at] = values[i];
      shares[at++] = share(i) * (1 - busy);
      for (int r = 0; r < RESIDUALS; r++) {
        points[at] = values[i] * (1 + (r + 0.5) / RESIDUALS);
        shares[at++] = share(i) * busy / RESIDUALS;
      }
    }
    return new DiscreteDistribution(points, shares);
  }

  /** The sum of two independent delays. */
  DiscreteDistribution plus(DiscreteDistribution other) {
    DiscreteDistribution one = thinned(SUMMAND_STEPS, this);
    DiscreteDistribution two = thinned(SUMMAND_STEPS, other);
    if (values.length == 1 || other.values.length == 1) {
      one = this; // A constant only shifts the other operand, so no thinning is needed.
      two = other;
    }
    double[] points = new double[one.values.length * two.values.length];
    double[] shares = new double[points.length];
    int at = 0;
    for (int i = 0; i < one.values.length; i++) {
      for (int j = 0; j < two.values.length; j++) {
        points[at] = one.values[i] + two.values[j];
        shares[at++] = one.share(i) * two.share(j);
      }
    }
    return thinned(STEPS, new DiscreteDistribution(points, shares));
  }

  /** Reduces a table to at most the given number of points, so that repeated sums stay small. */
  private static DiscreteDistribution thinned(int steps, DiscreteDistribution spread) {
    return spread.values.length <= steps ? spread : of(spread::quantile, steps);
  }

  private double share(int i) {
    return cumulated[i] - (i == 0 ? 0 : cumulated[i - 1]);
  }

  /** Returns the cumulative probability at a time, interpolated linearly between table points. */
  double cdf(double time) {
    if (time < values[0]) {
      return 0;
    }
    int above = Arrays.binarySearch(values, time);
    above = above < 0 ? -above - 1 : above + 1;
    if (above == values.length) {
      return 1;
    }
    double low = middle(above - 1);
    double gap = values[above] - values[above - 1];
    return low + (middle(above) - low) * (time - values[above - 1]) / gap;
  }

  /** Returns the CDF at a point, counting half of the point's probability as lying below it. */
  private double middle(int i) {
    return cumulated[i] - share(i) / 2;
  }

  double mean() {
    double sum = 0;
    for (int i = 0; i < values.length; i++) {
      sum += values[i] * share(i);
    }
    return sum;
  }

  double meanSquare() {
    double sum = 0;
    for (int i = 0; i < values.length; i++) {
      sum += values[i] * values[i] * share(i);
    }
    return sum;
  }

  /** The inverse of {@link #cdf}. */
  double quantile(double p) {
    int low = 0;
    int high = values.length - 1;
    if (p <= middle(low) || p > middle(high)) {
      return values[p <= middle(low) ? low : high];
    }
    while (high - low > 1) {
      int between = (low + high) / 2;
      if (middle(between) < p) {
        low = between;
      } else {
        high = between;
      }
    }
    double part = (p - middle(low)) / (middle(high) - middle(low));
    return values[low] + part * (values[high] - values[low]);
  }

  /**
   * Returns a quantile of a wait that depends on two delays.
   *
   * @param combine maps the CDF values of the two delays to the probability that the wait is over
   */
  static double quantile(
      DiscreteDistribution one,
      DiscreteDistribution other,
      DoubleBinaryOperator combine,
      double p) {
    double low = 0;
    double high =
        Math.max(one.values[one.values.length - 1], other.values[other.values.length - 1]);
    for (int i = 0; i < HALVINGS; i++) {
      double middle = (low + high) / 2;
      if (combine.applyAsDouble(one.cdf(middle), other.cdf(middle)) < p) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return (low + high) / 2;
  }
}
