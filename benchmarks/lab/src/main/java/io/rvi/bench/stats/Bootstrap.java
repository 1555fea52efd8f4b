package io.rvi.bench.stats;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;

/**
 * A percentile bootstrap over forks (Efron and Tibshirani, chapter 13). It resamples the forks with
 * replacement, and by default takes the central 95% of the resampled statistic. The seed makes the
 * result reproducible.
 */
public final class Bootstrap {
  /** The number of resamples. With this many, the interval's ends vary by about 1% of its width. */
  public static final int RESAMPLES = 10_000;

  private static final double TAIL = 0.025;

  private final long seed;
  private final double tail;

  /** Creates a bootstrap for 95% intervals. Record the seed with the result. */
  public Bootstrap(long seed) {
    this(seed, TAIL);
  }

  /** Creates a bootstrap whose intervals exclude this fraction of the resamples at each end. */
  public Bootstrap(long seed, double tail) {
    if (!(tail >= 0 && tail < 0.5)) {
      throw new IllegalArgumentException("a tail is at least 0 and below 0.5, not " + tail);
    }
    this.seed = seed;
    this.tail = tail;
  }

  /**
   * Estimates the median over forks.
   *
   * @param forks one value per fork; must not be empty, and is not modified
   */
  public Interval median(double[] forks) {
    return medianOf(new Medians(forks), false);
  }

  /**
   * Estimates the ratio of the medians of two sets of forks, which are resampled independently.
   *
   * @param numerator one value per fork; must not be empty
   * @param denominator one positive value per fork; must not be empty
   */
  public Interval ratioOfMedians(double[] numerator, double[] denominator) {
    return ratioOf(new Medians(numerator), new Medians(denominator), false);
  }

  /**
   * Estimates the median of trials that share clusters. Trials on the same cluster are not
   * independent, so this resamples the clusters first and then the trials within each.
   *
   * @param clusters the trials of each cluster; at least one cluster, and none empty
   */
  public Interval medianOfTrials(double[][] clusters) {
    return medianOf(new Medians(clusters), true);
  }

  /**
   * Estimates the ratio of two medians of trials, which are resampled independently.
   *
   * @param numerator as for {@link #medianOfTrials}
   * @param denominator as for {@link #medianOfTrials}, with positive values
   */
  public Interval ratioOfTrials(double[][] numerator, double[][] denominator) {
    return ratioOf(new Medians(numerator), new Medians(denominator), true);
  }

  /**
   * Estimates the mean of all values by resampling forks, and then iterations within each fork
   * (Kalibera and Jones).
   *
   * @param forks one non-empty array of iterations per fork
   */
  public Interval hierarchicalMean(double[][] forks) {
    if (forks.length == 0) {
      throw new IllegalArgumentException("a bootstrap needs one fork or more");
    }
    SplittableRandom random = new SplittableRandom(seed);
    return interval(pooledMean(forks), () -> drawMean(forks, random));
  }

  /** Estimates the ratio of two hierarchical means, which are resampled independently. */
  public Interval ratioOfMeans(double[][] numerator, double[][] denominator) {
    SplittableRandom random = new SplittableRandom(seed);
    return interval(
        pooledMean(numerator) / pooledMean(denominator),
        () -> drawMean(numerator, random) / drawMean(denominator, random));
  }

  /**
   * Estimates an arbitrary statistic by resampling whole forks.
   *
   * @param statistic receives the number of times that each fork was drawn
   */
  public Interval ofForks(int forks, ToDoubleFunction<int[]> statistic) {
    SplittableRandom random = new SplittableRandom(seed);
    int[] draws = new int[forks];
    Arrays.fill(draws, 1);
    return interval(
        statistic.applyAsDouble(draws),
        () -> {
          Arrays.fill(draws, 0);
          for (int i = 0; i < forks; i++) {
            draws[random.nextInt(forks)]++;
          }
          return statistic.applyAsDouble(draws);
        });
  }

  private static double pooledMean(double[][] forks) {
    return Arrays.stream(forks).flatMapToDouble(Arrays::stream).average().orElseThrow();
  }

  private static double drawMean(double[][] forks, SplittableRandom random) {
    double sum = 0;
    for (int i = 0; i < forks.length; i++) {
      double[] fork = forks[random.nextInt(forks.length)];
      sum += resampledMean(fork, random);
    }
    return sum / forks.length;
  }

  private Interval medianOf(Medians values, boolean drawsClusters) {
    SplittableRandom random = new SplittableRandom(seed);
    return interval(values.estimate(), () -> values.draw(random, drawsClusters));
  }

  private Interval ratioOf(Medians over, Medians under, boolean drawsClusters) {
    SplittableRandom random = new SplittableRandom(seed);
    return interval(
        over.estimate() / under.estimate(),
        () -> over.draw(random, drawsClusters) / under.draw(random, drawsClusters));
  }

  private Interval interval(double estimate, DoubleSupplier once) {
    double[] resampled = new double[RESAMPLES];
    Arrays.setAll(resampled, i -> once.getAsDouble());
    Arrays.sort(resampled);
    int low = (int) Math.floor(tail * RESAMPLES);
    return new Interval(resampled[low], estimate, resampled[RESAMPLES - 1 - low]);
  }

  /**
   * Returns the mean of one resample. It must keep using compensated summation, because any other
   * method would change the intervals in stored results.
   */
  private static double resampledMean(double[] values, SplittableRandom random) {
    requireForks(values);
    DoubleSummaryStatistics drawn = new DoubleSummaryStatistics();
    for (int i = 0; i < values.length; i++) {
      drawn.accept(values[random.nextInt(values.length)]);
    }
    return drawn.getAverage();
  }

  private static void requireForks(double[] forks) {
    if (forks.length == 0) {
      throw new IllegalArgumentException("a bootstrap needs one fork or more");
    }
  }

  /**
   * Computes the medians of resamples. It counts how often each rank is drawn, which avoids sorting
   * each resample.
   */
  private static final class Medians {
    private final double[] sorted;
    private final int[][] ranks;
    private final int[] counts;

    Medians(double[]... clusters) {
      sorted = Arrays.stream(clusters).flatMapToDouble(Arrays::stream).sorted().toArray();
      requireForks(sorted);
      if (Arrays.stream(clusters).anyMatch(trials -> trials.length == 0)) {
        throw new IllegalArgumentException("a cluster without trials says nothing");
      }
      ranks = Arrays.stream(clusters).map(this::ranksOf).toArray(int[][]::new);
      counts = new int[sorted.length];
    }

    private int[] ranksOf(double[] values) {
      return Arrays.stream(values).mapToInt(value -> Arrays.binarySearch(sorted, value)).toArray();
    }

    double estimate() {
      return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /**
     * Draws one resample and returns its median. Stored intervals depend on the exact sequence of
     * calls to {@code random}.
     */
    double draw(SplittableRandom random, boolean drawsClusters) {
      Arrays.fill(counts, 0);
      int size = 0;
      for (int[] inTurn : ranks) {
        int[] cluster = drawsClusters ? ranks[random.nextInt(ranks.length)] : inTurn;
        size += cluster.length;
        for (int i = 0; i < cluster.length; i++) {
          counts[cluster[random.nextInt(cluster.length)]]++;
        }
      }
      return (drawn((size - 1) / 2) + drawn(size / 2)) / 2;
    }

    private double drawn(int position) {
      int rank = 0;
      for (int seen = counts[0]; seen <= position; seen += counts[rank]) {
        rank++;
      }
      return sorted[rank];
    }
  }
}
