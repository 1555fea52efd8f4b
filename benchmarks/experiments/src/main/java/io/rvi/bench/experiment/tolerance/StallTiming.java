package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.plan.LoadSpec;

/** Which stalls a crash trial times, besides counting the crashes that the cluster survives. */
public enum StallTiming {
  /** The trial only counts. Its finding has no time, so it may share the CPUs with other trials. */
  NONE(0),
  /** The stall after each kill, including that of a follower which is then restarted. */
  EACH_KILL(0),
  /**
   * The leader is also killed and restarted twice beforehand. With the first counted kill, that
   * gives three stalls, so their median tolerates one outlier.
   */
  THREE_LEADERS(2);

  /**
   * The rate of a trial that is run for its counts, which do not depend on the load. Its appends
   * are 50 ms apart, which is longer than the gaps that a stall is compared with.
   */
  public static final int COUNTING_RATE_PER_SECOND = 20;

  final int restoredLeaders;

  StallTiming(int restoredLeaders) {
    this.restoredLeaders = restoredLeaders;
  }

  /** Returns what a trial on processes times. Only the load of a JMH benchmark has no rounds. */
  static StallTiming of(LoadSpec planned) {
    return planned.rounds() == null && planned.ratePerSecond() <= COUNTING_RATE_PER_SECOND
        ? NONE
        : EACH_KILL;
  }
}
