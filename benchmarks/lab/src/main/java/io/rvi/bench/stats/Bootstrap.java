package io.rvi.bench.stats;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;

/**
 * Percentile bootstrap over forks (Efron and Tibshirani, chapter 13): resamples the forks with
 * replacement and takes the middle 95 % of what the statistic comes to. The seed fixes the result.
 */
public final class Bootstrap {
  /** Resamples: the ends of the interval then vary by about a hundredth of its width. */
  public static final int RESAMPLES = 10_000;

  private static final double TAIL = 0.025;

  private final long seed;
  private final double tail;

  /**
   * A bootstrap.
   *
   * @param seed of the resampling; to be recorded with the result
   */
  public Bootstrap(long seed) {
    this(seed, TAIL);
  }

  /** A bootstrap whose intervals leave out this share of the resamples at each end. */
  public Bootstrap(long seed, double tail) {
    if (!(tail >= 0 && tail < 0.5)) {
      throw new IllegalArgumentException("a tail is at least 0 and below 0.5, not " + tail);
    }
    this.seed = seed;
    this.tail = tail;
  }

  /**
   * The median over forks.
   *
   * @param forks one value for each, one or more; copied
   */
  public Interval median(double[] forks) {
    return medianOf(new Medians(forks), false);
  }

  /**
   * The mean over forks.
   *
   * @param forks one value for each, one or more; copied
   */
  public Interval mean(double[] forks) {
    requireForks(forks);
    SplittableRandom random = new SplittableRandom(seed);
    return interval(
        Arrays.stream(forks).average().orElseThrow(), () -> resampledMean(forks, random));
  }

  /**
   * The ratio of the medians of two sets of forks, each resampled on its own.
   *
   * @param numerator one value for each fork, one or more
   * @param denominator likewise, above 0
   */
  public Interval ratioOfMedians(double[] numerator, double[] denominator) {
    return ratioOf(new Medians(numerator), new Medians(denominator), false);
  }

  /**
   * The median of trials that share clusters, as many on one are no more independent than it is:
   * resamples clusters and, within each, its trials.
   *
   * @param clusters the trials of each; one cluster or more, none empty
   */
  public Interval medianOfTrials(double[][] clusters) {
    return medianOf(new Medians(clusters), true);
  }

  /**
   * The ratio of two such medians, each resampled on its own.
   *
   * @param numerator as for {@link #medianOfTrials}
   * @param denominator likewise, above 0
   */
  public Interval ratioOfTrials(double[][] numerator, double[][] denominator) {
    return ratioOf(new Medians(numerator), new Medians(denominator), true);
  }

  /**
   * The mean of all values, resampling forks and, within each, iterations (Kalibera and Jones).
   *
   * @param forks one array of iterations for each, none empty
   */
  public Interval hierarchicalMean(double[][] forks) {
    if (forks.length == 0) {
      throw new IllegalArgumentException("a bootstrap needs one fork or more");
    }
    SplittableRandom random = new SplittableRandom(seed);
    return interval(pooledMean(forks), () -> drawMean(forks, random));
  }

  /** The ratio of two such means, each resampled on its own. */
  public Interval ratioOfMeans(double[][] numerator, double[][] denominator) {
    SplittableRandom random = new SplittableRandom(seed);
    return interval(
        pooledMean(numerator) / pooledMean(denominator),
        () -> drawMean(numerator, random) / drawMean(denominator, random));
  }

  /**
   * Any statistic of whole forks.
   *
   * @param statistic takes how often each fork was drawn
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

  /** Stored intervals depend on this compensated sum. */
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

  /** Medians of resamples. Counting draws by rank avoids sorting each resample. */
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

    /** Stored intervals depend on the exact sequence of calls to {@code random}. */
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
