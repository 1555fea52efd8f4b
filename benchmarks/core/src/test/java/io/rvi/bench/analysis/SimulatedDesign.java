package io.rvi.bench.analysis;

import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.Slices.Slice;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;

/**
 * A design whose median is about 4 ms at 200 appends a second. Its speed differs between forks and
 * drifts between turns, and stalls come in episodes of several turns.
 *
 * @param forkDeviation the standard deviation of the logarithm of a fork's speed
 * @param turnDeviation the same for a turn within its fork; neighbours are correlated by a half
 * @param stallShare the share of turns with a stall, which differs between forks by about a third
 */
record SimulatedDesign(double forkDeviation, double turnDeviation, double stallShare) {
  static final double MEDIAN_NS = 4e6;
  static final int APPENDS = 100;

  private static final double APPEND_DEVIATION = 0.3;
  private static final double CORRELATION = 0.5;
  private static final double GAP_NS = 5e6;
  private static final double STALL_MEAN_NS = 30e6;
  private static final double EPISODE_GOES_ON = 0.4;

  /** One fork's endless turns. */
  Stream<Slice> turns(Random random) {
    return times(random).map(SliceMarks::slice);
  }

  Stream<long[]> times(Random random) {
    return Stream.generate(new Fork(random)::turn);
  }

  /** The p99 of the appends of very many forks. */
  long p99Ns() {
    Random random = new Random(0);
    long[] all =
        Stream.generate(() -> times(random).limit(10))
            .limit(3_000)
            .flatMap(fork -> fork)
            .flatMapToLong(Arrays::stream)
            .sorted()
            .toArray();
    return all[all.length / 100 * 99];
  }

  private final class Fork {
    private final Random random;
    private final double level;
    private final double share;
    private double drift;
    private boolean isStalling;

    Fork(Random random) {
      this.random = random;
      level = forkDeviation * random.nextGaussian();
      share = stallShare * Math.exp(random.nextGaussian() / 3);
      drift = random.nextGaussian();
      isStalling = random.nextDouble() < share;
    }

    long[] turn() {
      drift =
          CORRELATION * drift + Math.sqrt(1 - CORRELATION * CORRELATION) * random.nextGaussian();
      double begins = share * (1 - EPISODE_GOES_ON) / (1 - share);
      isStalling = random.nextDouble() < (isStalling ? EPISODE_GOES_ON : begins);
      double stallNs = isStalling ? -STALL_MEAN_NS * Math.log(random.nextDouble()) : 0;
      long[] times = new long[APPENDS];
      for (int i = 0; i < APPENDS; i++) {
        double log = level + turnDeviation * drift + APPEND_DEVIATION * random.nextGaussian();
        times[i] = Math.round(MEDIAN_NS * Math.exp(log) + Math.max(0, stallNs - i * GAP_NS));
      }
      return times;
    }
  }
}
