package io.rvi.bench.plan;

import io.rvi.bench.link.Delay;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.OpenLoopPlan;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Interprets a {@link LoadSpec}, whose optional components are null in older plans. */
public final class Loads {
  /**
   * The number of appends per round trip at which appends start to queue visibly behind each other.
   */
  public static final double APART_BELOW = 0.2;

  /** The most appends for which a load keeps single times. They then fit the client's heap. */
  public static final int RECORDED_APPENDS_MAX = OpenLoopPlan.OPERATIONS_MAX / 2;

  /** The highest rate for which a load keeps single times or a history. */
  public static final int RECORDED_RATE_MAX = 20_000;

  /**
   * How long a baseline, or another load that only serves as a reference, is usually measured at
   * most.
   */
  public static final Duration SIDE_LOAD_MAX = Duration.ofMinutes(1);

  /** The appends that give a p99 even if they arrive at random, and the time that they may take. */
  private static final double P99_APPENDS = 3_200;

  private static final double BASELINE_APPENDS_MAX = 60_000;
  private static final Duration P99_TIME_MAX = Duration.ofMinutes(7);

  /** The measured time is divided by this to get {@link #ownTime}. */
  private static final int OWN_PART = 6;

  /** The number of operations that start at once in {@link Workload.Rhythm#BURSTS}. */
  public static final int BURST = 10;

  /**
   * The maximum number of rounds at saturation. It is low because each round needs time to fill the
   * pipeline.
   */
  private static final int THROUGHPUT_ROUNDS_MAX = 3;

  /** The longest of the {@linkplain #hasShortTurns short turns}. */
  public static final Duration SHORT_TURN_MAX = Duration.ofSeconds(2);

  private Loads() {}

  /**
   * Returns how long latency is measured before the link delay is applied. That measurement shows
   * the implementation's overhead.
   */
  public static Duration ownTime(LoadSpec loadSpec) {
    return Collections.min(List.of(loadSpec.measured().dividedBy(OWN_PART), SIDE_LOAD_MAX));
  }

  /** The number of appends in a load, including its lead-in. */
  public static double appends(LoadSpec loadSpec) {
    return loadSpec.ratePerSecond() * loadSpec.warmUp().plus(loadSpec.measured()).toMillis() / 1e3;
  }

  /**
   * Whether a load of the latency experiment is long, which means that it has too many appends, or
   * too many in a second, to keep a time for each.
   */
  public static boolean isLong(LoadSpec loadSpec) {
    return loadSpec.ratePerSecond() > RECORDED_RATE_MAX || appends(loadSpec) > RECORDED_APPENDS_MAX;
  }

  /**
   * Whether a load's turns are so short that few of them have a garbage collection. Only then can
   * the pauses of a JVM that all replicas share be kept out of its tail.
   */
  public static boolean hasShortTurns(LoadSpec loadSpec) {
    return loadSpec.rounds() != null
        && !isLong(loadSpec)
        && loadSpec.measured().dividedBy(rounds(loadSpec)).compareTo(SHORT_TURN_MAX) <= 0;
  }

  /**
   * Returns a copy of the load spec with a different length of the measured phase. A length of zero
   * means no load.
   */
  public static LoadSpec withMeasured(LoadSpec loadSpec, Duration length) {
    return loadSpec.toBuilder().measured(length).build();
  }

  /**
   * Returns the load spec for a baseline. Beside a load of over a minute, it is measured only for a
   * minute, or for a few if a low rate needs them for a p99. At a high rate it ends sooner, because
   * it keeps a time for each append until the run's loads have ended.
   */
  public static LoadSpec forBaseline(LoadSpec loadSpec) {
    double rate = loadSpec.ratePerSecond();
    Duration forP99 = Duration.ofSeconds((long) Math.ceil(P99_APPENDS / rate));
    Duration cap =
        Collections.min(
            List.of(SIDE_LOAD_MAX, Duration.ofMillis((long) (1e3 * BASELINE_APPENDS_MAX / rate))));
    if (loadSpec.measured().compareTo(SIDE_LOAD_MAX) <= 0) {
      cap = SIDE_LOAD_MAX;
    } else if (forP99.compareTo(cap) > 0 && forP99.compareTo(P99_TIME_MAX) <= 0) {
      cap = forP99;
    }
    return loadSpec.toBuilder()
        .warmUp(Collections.min(List.of(loadSpec.warmUp(), cap.dividedBy(4))))
        .measured(Collections.min(List.of(loadSpec.measured(), cap)))
        .build();
  }

  /** Shortens a load to the time that its p99 needs, if it is longer. */
  public static LoadSpec forP99(LoadSpec loadSpec) {
    Duration needed = Duration.ofSeconds((long) Math.ceil(P99_APPENDS / loadSpec.ratePerSecond()));
    return withMeasured(loadSpec, Collections.min(List.of(needed, loadSpec.measured())));
  }

  /** Returns the load spec of a load that took this many rounds, if they are more than planned. */
  public static LoadSpec extendedTo(LoadSpec loadSpec, int rounds) {
    int planned = rounds(loadSpec);
    return rounds <= planned
        ? loadSpec
        : loadSpec.toBuilder()
            .warmUp(loadSpec.warmUp().dividedBy(planned).multipliedBy(rounds))
            .measured(loadSpec.measured().dividedBy(planned).multipliedBy(rounds))
            .rounds(rounds)
            .build();
  }

  /** Returns a copy of the load spec with a different rate. */
  public static LoadSpec withRate(LoadSpec loadSpec, double ratePerSecond) {
    return loadSpec.toBuilder().ratePerSecond(ratePerSecond).build();
  }

  /** Returns a copy of the load spec with a different number of rounds. */
  public static LoadSpec withRounds(LoadSpec loadSpec, int rounds) {
    return loadSpec.toBuilder().rounds(rounds).build();
  }

  /** The workload of the open loop. */
  public static Workload workload(LoadSpec loadSpec) {
    return loadSpec.workload() == null ? Workload.APPENDS : loadSpec.workload();
  }

  /** The number of interleaved rounds. */
  public static int rounds(LoadSpec loadSpec) {
    return loadSpec.rounds() == null ? 1 : loadSpec.rounds();
  }

  /** The number of interleaved rounds at saturation. */
  public static int throughputRounds(LoadSpec loadSpec) {
    return Math.min(THROUGHPUT_ROUNDS_MAX, rounds(loadSpec));
  }

  /** The number of records in each topic of a disk-loss trial; 0 if there are no such trials. */
  public static int lossRecords(LoadSpec loadSpec) {
    return loadSpec.lossRecords() == null ? 0 : loadSpec.lossRecords();
  }

  /** The one-way delay injected on every link between nodes; empty if there is none. */
  public static Optional<Delay> delay(LoadSpec loadSpec) {
    return Optional.ofNullable(loadSpec.linkDelay()).map(Delay::parse);
  }

  /** The one-way delay on a cell's links; empty for a single replica, which has no links. */
  public static Optional<Delay> delay(LoadSpec loadSpec, Cell cell) {
    return cell.replicas() > 1 ? delay(loadSpec) : Optional.empty();
  }

  /**
   * Returns the number of appends per mean injected round trip, or 0 if there is no link delay.
   * Below {@link #APART_BELOW}, latency can be modelled as if only one append were in flight at a
   * time.
   */
  public static double appendsPerRoundTrip(LoadSpec loadSpec) {
    return delay(loadSpec)
        .map(delay -> loadSpec.ratePerSecond() * 2 * delay.meanNs() / 1e9)
        .orElse(0.0);
  }

  /** Whether there is a load phase. */
  public static boolean hasLoad(LoadSpec loadSpec) {
    return !loadSpec.measured().isZero();
  }

  /**
   * Returns a phrase for the arrival pattern, such as {@code , in bursts of 10,}. It is empty if
   * the arrivals are evenly spaced.
   */
  public static String rhythmInWords(LoadSpec loadSpec) {
    return switch (workload(loadSpec).rhythm()) {
      case CONSTANT -> "";
      case POISSON -> ", at random (Poisson),";
      case BURSTS -> ", in bursts of " + BURST + ",";
    };
  }

  /** Returns the arrival process that determines when the operations start. */
  public static Arrivals arrivals(LoadSpec loadSpec, long seed) {
    return switch (workload(loadSpec).rhythm()) {
      case CONSTANT -> new Arrivals.Constant(loadSpec.ratePerSecond());
      case POISSON -> new Arrivals.Poisson(loadSpec.ratePerSecond(), seed);
      case BURSTS -> new Arrivals.Bursts(loadSpec.ratePerSecond(), BURST);
    };
  }

  /**
   * Returns the number of appends of a long load that are due together. A group also serves as a
   * burst, so it is never smaller than one.
   */
  public static int group(LoadSpec loadSpec) {
    int size = RateGroups.size(loadSpec.ratePerSecond());
    return workload(loadSpec).rhythm() == Workload.Rhythm.BURSTS ? Math.max(BURST, size) : size;
  }

  /** Returns when the {@linkplain #group groups} of a long load are due. */
  public static Arrivals groups(LoadSpec loadSpec, long seed) {
    double perSecond = loadSpec.ratePerSecond() / group(loadSpec);
    return workload(loadSpec).rhythm() == Workload.Rhythm.POISSON
        ? new Arrivals.Poisson(perSecond, seed)
        : new Arrivals.Constant(perSecond);
  }
}
