package io.rvi.bench.cli.jmh;

import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.jmh.InterleavedPlan;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.stats.SampleSize;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Finds the shortest loads of {@code LatencyByReplicas} that have enough appends for a p99. */
final class ShortestLoads {
  static final String SECONDS = "seconds";
  static final String EXTRA = "extraSeconds";

  /** The time that a fork may add for undecided p99s, unless the user has chosen a length. */
  static final int EXTRA_SECONDS = 60;

  /** Four seconds give each load eight turns, so that one disturbed turn moves no median. */
  private static final int SECONDS_MIN = 4;

  /** The time of a load in all forks. It gives the turns that the interval of a p99 needs. */
  private static final int TOTAL_SECONDS_MIN = 20;

  /** At one append a second, two forks of this length have a p99. */
  private static final int SECONDS_MAX = 1500;

  /** A random count of appends practically never falls this many standard deviations short. */
  private static final int DEVIATIONS = 4;

  private ShortestLoads() {}

  /** Returns empty if the user has chosen a length, or if no load of 25 minutes is enough. */
  static OptionalInt seconds(JmhOptions options, List<Combination> paired) {
    if (options.hasOwnLength()) {
      return OptionalInt.empty();
    }
    boolean isPooled = poolsForks(options);
    return IntStream.rangeClosed(SECONDS_MIN, SECONDS_MAX)
        .filter(seconds -> paired.stream().allMatch(one -> isEnough(one, seconds, isPooled)))
        .findFirst();
  }

  /** The fewest forks whose times may be cited. Only a bundle has the turns of each fork. */
  static int forksNeeded(JmhOptions options) {
    return poolsForks(options) ? Combination.pairedForksNeeded() : CitingRule.MEASUREMENTS_MIN;
  }

  /** Only a bundle pools the forks' appends, and only if each fork ran one trial. */
  static boolean poolsForks(JmhOptions options) {
    return options.writesBundle()
        && options.getMeasurementIterations().orElse(1) == 1
        && options.getMeasurementBatchSize().orElse(1) == 1
        && options.getWarmupIterations().orElse(0) == 0
        && options.getWarmupForkCount().orElse(0) == 0;
  }

  private static boolean isEnough(Combination one, int seconds, boolean isPooled) {
    int rate = one.number("ratePerSecond");
    int rounds = InterleavedPlan.rounds(rate, seconds);
    String arrivals = one.params().getOrDefault("arrivals", "");
    Workload.Rhythm rhythm = InterleavedPlan.appends(arrivals, Workload.Layout.SINGLE).rhythm();
    // A slice holds a whole number of appends, or of bursts.
    int group = rhythm == Workload.Rhythm.BURSTS ? Loads.BURST : 1;
    long perSlice = (long) rate * seconds / rounds / group * group;
    // A single fork is a preview, and gets the short loads of five.
    int forks = one.forks() == 1 ? CitingRule.MEASUREMENTS_MIN : one.forks();
    long expected = perSlice * rounds * (isPooled ? forks : 1);
    double margin =
        rhythm == Workload.Rhythm.POISSON ? DEVIATIONS * Math.sqrt((double) expected) : 0;
    return seconds * forks >= TOTAL_SECONDS_MIN
        && SampleSize.carries(0.99, Math.max(0, expected - (long) margin));
  }
}
