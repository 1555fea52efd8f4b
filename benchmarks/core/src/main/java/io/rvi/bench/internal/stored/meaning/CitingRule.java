package io.rvi.bench.internal.stored.meaning;

import io.rvi.bench.result.CitedFigure;
import java.util.Set;

/**
 * Decides which figures may be cited. The same rule applies to runs and to JMH benchmarks. A count
 * needs only one trial. A time needs five measurements, on at least two clusters.
 */
public final class CitingRule {
  /** The minimum number of repetitions, forks or trials for a time to be citable. */
  public static final int MEASUREMENTS_MIN = 5;

  /**
   * The minimum number of clusters for a time to be citable. Trials on the same cluster share
   * random conditions, such as the placement of the leader and of threads.
   */
  private static final int CLUSTERS_MIN = 2;

  /** The units of times, and of the rates and ratios that follow from them. */
  private static final Set<String> TIMES = Set.of("ns", "us", "ms", "s", "records/s", "ops/s", "x");

  private CitingRule() {}

  /** Whether a sample is large enough to cite a time, and to give it an interval. */
  public static boolean isEnough(long measurements, long clusters) {
    return measurements >= MEASUREMENTS_MIN && clusters >= CLUSTERS_MIN;
  }

  /** Whether a figure is a time, a rate or a ratio of those, as opposed to a count. */
  public static boolean isTime(CitedFigure figure) {
    return figure.value() != null && TIMES.contains(figure.unit());
  }

  /**
   * Whether a figure is a time with too small a sample. Measurements of an existing cluster are
   * exempt, because they can never cover more than that one cluster.
   */
  public static boolean isPreview(CitedFigure figure, Basis basis) {
    Sample sample = basis.sample();
    if (sample == null || !isTime(figure) || figure.id().experiment().equals("attach")) {
      return false;
    }
    // A baseline has no cluster, but each of its repetitions starts afresh, so count each one as a
    // separate cluster.
    return !isEnough(sample.size(), sample.clusters() == 0 ? sample.size() : sample.clusters());
  }
}
