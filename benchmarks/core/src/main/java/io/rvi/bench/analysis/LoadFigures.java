package io.rvi.bench.analysis;

import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.Bootstrap;
import io.rvi.bench.stats.Interval;
import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.stats.Mark;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Summarizes one load over its repetitions. Each figure is a median, with an interval if there are
 * enough repetitions. A percentile is reported as missing if any repetition missed its rate or has
 * too few samples.
 *
 * @param seed the seed of the bootstrap resampling
 * @param marksFigures see {@link Rules#marksFigures}
 * @param forksNeeded the minimum number of repetitions for a median to get a confidence interval
 */
public record LoadFigures(long seed, boolean marksFigures, int forksNeeded) {
  /**
   * The number of repetitions needed for a plain bootstrap confidence interval. Comparing loads
   * that ran one after another requires this many repetitions; with fewer, the run is a preview.
   * Loads that are interleaved with each other need fewer; see {@code Pairing}.
   */
  public static final int FORKS_FOR_INTERVAL = 10;

  public static final String RATE_MISSED =
      "the rate was missed: the figure would be of a growing queue";

  /** The fewest repetitions whose range contains the true median with 95% confidence. */
  public static final int FORKS_FOR_RANKS = 6;

  /** The minimum number of clusters needed to estimate the variation between clusters. */
  static final int CLUSTERS_TO_GENERALIZE = 5;

  /**
   * The number of records in flight at full speed. It is enough for several full requests, but far
   * below the client's limit.
   */
  public static final int PIPELINE_DEPTH = 256;

  private static final double NS_PER_MS = 1e6;
  private static final String REFUSED = "the backend refused appends";

  /** Creates an instance with a plan's seed and rules. */
  public LoadFigures(Plan plan) {
    this(plan.seed(), Rules.of(plan).marksFigures(), forksNeeded(plan));
  }

  /**
   * Returns the minimum number of repetitions for a median to get a confidence interval under a
   * plan's rules.
   */
  public static int forksNeeded(Plan plan) {
    if (Rules.of(plan).usesStudentIntervals()) {
      return PairedRatio.REPETITIONS_MIN;
    }
    return Rules.of(plan).pairsLoads() ? FORKS_FOR_RANKS : FORKS_FOR_INTERVAL;
  }

  /**
   * Whether there are enough repetitions to compute a pooled percentile's interval or to reach a
   * verdict.
   */
  public boolean areEnough(List<LoadFinding> loads) {
    return loads.size()
        >= (loads.stream().allMatch(load -> load.slices() != null)
            ? forksNeeded
            : FORKS_FOR_INTERVAL);
  }

  /** Adds the marks (warnings) of the summarized loads to a figure, and returns the result. */
  public Figure marked(
      Figure figure, List<LoadFinding> loads, Function<LoadFinding, List<Mark>> marks) {
    return marksFigures && figure.value() != null
        ? figure.withMarks(Mark.ofMedian(loads.stream().map(marks).toList()))
        : figure;
  }

  /** The median saturation throughput. */
  public Figure throughput(List<LoadFinding> loads) {
    if (loads.stream().anyMatch(load -> load.refusal() != null)) {
      return Figure.missing("records/s", REFUSED);
    }
    return marked(
        median(loads, LoadFinding::throughputPerSecond, "records/s"),
        loads,
        LoadFinding::throughputMarks);
  }

  /**
   * Returns the p99 in milliseconds. The loads are pooled if some load has too few operations for a
   * p99 but all loads together have enough.
   */
  public Figure p99(List<LoadFinding> loads) {
    return PooledPercentile.p99(loads, this).orElseGet(() -> percentile(loads, LoadFinding::p99));
  }

  /** Returns the median of a percentile over the repetitions, in milliseconds. */
  public Figure percentile(List<LoadFinding> loads, Function<LoadFinding, Percentile> which) {
    if (loads.stream().anyMatch(LoadFinding::saturated)) {
      boolean wasRefused = loads.stream().anyMatch(load -> load.openLoopRefusal().isPresent());
      return Figure.missing("ms", wasRefused ? REFUSED : RATE_MISSED)
          .withMarks(marksFigures ? List.of(Mark.SATURATED) : List.of());
    }
    List<Percentile> percentiles = loads.stream().map(which).toList();
    Optional<Percentile> poor =
        percentiles.stream().filter(percentile -> !percentile.carried()).findFirst();
    if (poor.isPresent()) {
      return Figure.missing("ms", poor.get().samples() + " operations do not carry it");
    }
    Figure figure = median(percentiles, percentile -> percentile.valueNs() / NS_PER_MS, "ms");
    boolean atLeast = percentiles.stream().anyMatch(Percentile::atLeast);
    return marked(
            atLeast && figure.value() != null
                ? Figure.atLeast(figure.value(), "ms", figure.forks())
                : figure,
            loads,
            load -> load.marks(which.apply(load)))
        .withMarks(SliceMarks.ofTrend(loads));
  }

  /** The median over repetitions, with an interval if there are enough of them. */
  public <T> Figure median(List<T> forks, ToDoubleFunction<T> value, String unit) {
    if (forks.isEmpty()) {
      return Figure.missing(unit, "no repetition succeeded");
    }
    double[] values = forks.stream().mapToDouble(value).toArray();
    if (values.length < forksNeeded) {
      return Figure.of(middle(values), unit, values.length);
    }
    Interval interval =
        values.length < FORKS_FOR_INTERVAL
            ? FewRepetitions.median(values, middle(values))
            : new Bootstrap(seed).median(values);
    return withInterval(interval, unit, values, IntervalKind.CONFIDENCE);
  }

  /** The median of trials, with an interval if there are enough of them. */
  public static Figure medianOf(double[] values, long seed, String unit) {
    if (values.length == 0) {
      return Figure.missing(unit, "not seen in any trial");
    }
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return values.length < CitingRule.MEASUREMENTS_MIN
        ? Figure.of(middle(values), unit, values.length)
        : withInterval(new Bootstrap(seed).median(sorted), unit, values, IntervalKind.CONFIDENCE);
  }

  /** Returns exactly the median that a bootstrap would estimate, without the cost of resampling. */
  private static double middle(double[] values) {
    double[] sorted = Arrays.stream(values).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  /**
   * Returns a figure with this interval. If the interval's ends are the minimum and maximum of the
   * values, its kind is {@code RANGE}. If not, its kind is given by {@code otherwise}.
   */
  private static Figure withInterval(
      Interval interval, String unit, double[] values, IntervalKind otherwise) {
    boolean isRange =
        interval.low() == StatUtils.min(values) && interval.high() == StatUtils.max(values);
    return new Figure(
            interval.estimate(), unit, interval.low(), interval.high(), false, values.length, "")
        .withIntervalKind(isRange ? IntervalKind.RANGE : otherwise);
  }

  /**
   * Returns the kind of interval for trials that shared this many clusters. With few clusters, the
   * interval covers only the clusters that were measured.
   */
  public static IntervalKind coverage(int clusters) {
    return clusters < CLUSTERS_TO_GENERALIZE
        ? IntervalKind.MEASURED_CLUSTERS
        : IntervalKind.CONFIDENCE;
  }

  /** Whether there are enough trials and clusters to compute an interval. */
  public static boolean hasInterval(int trials, int clusters) {
    return CitingRule.isEnough(trials, clusters);
  }

  /**
   * Returns the median of trials that share clusters, with an interval if there are enough trials
   * and enough clusters.
   *
   * @param clusters the finite values of each cluster's trials, in any order; none may be empty
   */
  public static Figure medianOfTrials(double[][] clusters, long seed, String unit) {
    double[] trials = Arrays.stream(clusters).flatMapToDouble(Arrays::stream).toArray();
    if (trials.length == 0) {
      return Figure.missing(unit, "not seen in any trial");
    }
    return hasInterval(trials.length, clusters.length)
        ? withInterval(
            new Bootstrap(seed).medianOfTrials(clusters), unit, trials, coverage(clusters.length))
        : Figure.of(middle(trials), unit, trials.length);
  }
}
