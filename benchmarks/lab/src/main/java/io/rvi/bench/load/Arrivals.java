package io.rvi.bench.load;

import java.util.SplittableRandom;

/** When the operations of an open loop are meant to start. */
public sealed interface Arrivals {
  /** The highest allowed rate per second, above which one sender could not keep its schedule. */
  double RATE_MAX = 1_000_000;

  /** The mean rate, per second. */
  double ratePerSecond();

  /** Starts a new schedule. Equal arrivals give equal schedules. */
  Schedule schedule();

  /** Successive start times. */
  @FunctionalInterface
  interface Schedule {
    /** The next start, in nanoseconds since the start of the load. It never decreases. */
    long nextNs();
  }

  /**
   * Evenly spaced operations.
   *
   * @param ratePerSecond above 0, at most {@link #RATE_MAX}
   */
  record Constant(double ratePerSecond) implements Arrivals {
    public Constant {
      Arrivals.requireRate(ratePerSecond);
    }

    @Override
    public Schedule schedule() {
      return new Bursts(ratePerSecond, 1).schedule();
    }
  }

  /**
   * Exponential gaps, which model independent users and the bursts of real traffic.
   *
   * @param ratePerSecond the mean, above 0, at most {@link #RATE_MAX}
   * @param seed fixes the gaps
   */
  record Poisson(double ratePerSecond, long seed) implements Arrivals {
    public Poisson {
      Arrivals.requireRate(ratePerSecond);
    }

    @Override
    public Schedule schedule() {
      return new Schedule() {
        private final SplittableRandom random = new SplittableRandom(seed);
        private double timeNs;

        @Override
        public long nextNs() {
          timeNs -= Math.log1p(-random.nextDouble()) * 1e9 / ratePerSecond;
          return Math.round(timeNs);
        }
      };
    }
  }

  /**
   * Evenly spaced bursts, as from clients that wake up together.
   *
   * @param ratePerSecond the mean, above 0, at most {@link #RATE_MAX}
   * @param size operations of one burst, 1 or more
   */
  record Bursts(double ratePerSecond, int size) implements Arrivals {
    public Bursts {
      Arrivals.requireRate(ratePerSecond);
      if (size < 1) {
        throw new IllegalArgumentException("a burst has 1 operation or more, not " + size);
      }
    }

    @Override
    public Schedule schedule() {
      return new Schedule() {
        // Times are computed from the index, so that rounding errors do not accumulate.
        private long index;

        @Override
        public long nextNs() {
          return Math.round(index++ / size * size * 1e9 / ratePerSecond);
        }
      };
    }
  }

  private static void requireRate(double ratePerSecond) {
    if (!(ratePerSecond > 0 && ratePerSecond <= RATE_MAX)) {
      throw new IllegalArgumentException(
          "a rate is above 0 and at most 1000000 per second, not "
              + ratePerSecond
              + "; for as fast as possible use a closed loop");
    }
  }
}
