package io.rvi.bench.load;

import java.util.SplittableRandom;

/** The arrival process of an open loop, which determines when operations are scheduled to start. */
public sealed interface Arrivals {
  /** The maximum rate per second. Above it, a single sender could not keep to its schedule. */
  double RATE_MAX = 1_000_000;

  /** The mean rate, per second. */
  double ratePerSecond();

  /** Starts a new schedule. Equal {@code Arrivals} instances produce identical schedules. */
  Schedule schedule();

  /** A sequence of start times. */
  @FunctionalInterface
  interface Schedule {
    /** Returns the next start time in nanoseconds since the start of the load. Never decreases. */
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
   * Exponentially distributed gaps, which model independent users and bursty real traffic.
   *
   * @param ratePerSecond the mean rate, above 0 and at most {@link #RATE_MAX}
   * @param seed the seed for the gaps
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
   * @param ratePerSecond the mean rate of operations, above 0 and at most {@link #RATE_MAX}
   * @param size the number of operations per burst, 1 or more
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
