package io.rvi.bench.internal.stored.plan;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Workload;
import io.rvi.bench.lab.link.Delay;
import io.rvi.bench.load.Arrivals;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Interprets a {@link Shape}, whose optional components are null in older plans. */
public final class Loads {
  /**
   * The number of appends per round trip at which appends start to queue visibly behind each other.
   */
  public static final double APART_BELOW = 0.2;

  /** The measured time is divided by this to get {@link #ownTime}. */
  private static final int OWN_PART = 6;

  /** The number of operations that start at once in {@link Workload.Rhythm#BURSTS}. */
  private static final int BURST = 10;

  /**
   * The maximum number of rounds at saturation. It is low because each round needs time to fill the
   * pipeline.
   */
  private static final int THROUGHPUT_ROUNDS_MAX = 3;

  private Loads() {}

  /**
   * Returns how long latency is measured before the link delay is applied. That measurement shows
   * the implementation's overhead.
   */
  public static Duration ownTime(Shape shape) {
    return shape.measured().dividedBy(OWN_PART);
  }

  /**
   * Returns a copy of the shape with a different length of the measured phase. A length of zero
   * means no load.
   */
  public static Shape withMeasured(Shape shape, Duration length) {
    return with(shape, shape.ratePerSecond(), length, shape.rounds());
  }

  /** Returns a copy of the shape with a different rate. */
  public static Shape withRate(Shape shape, double ratePerSecond) {
    return with(shape, ratePerSecond, shape.measured(), shape.rounds());
  }

  /** Returns a copy of the shape with a different number of rounds. */
  public static Shape withRounds(Shape shape, int rounds) {
    return with(shape, shape.ratePerSecond(), shape.measured(), rounds);
  }

  private static Shape with(Shape shape, double rate, Duration measured, @Nullable Integer rounds) {
    return new Shape(
        rate,
        shape.warmUp(),
        measured,
        shape.saturation(),
        shape.resumeMax(),
        shape.lossRecords(),
        shape.linkDelay(),
        shape.warmUpMax(),
        shape.workload(),
        rounds);
  }

  /** The workload of the open loop. */
  public static Workload workload(Shape shape) {
    return shape.workload() == null ? Workload.APPENDS : shape.workload();
  }

  /** The number of interleaved rounds. */
  public static int rounds(Shape shape) {
    return shape.rounds() == null ? 1 : shape.rounds();
  }

  /** The number of interleaved rounds at saturation. */
  public static int throughputRounds(Shape shape) {
    return Math.min(THROUGHPUT_ROUNDS_MAX, rounds(shape));
  }

  /** The number of records in each topic of a disk-loss trial; 0 if there are no such trials. */
  public static int lossRecords(Shape shape) {
    return shape.lossRecords() == null ? 0 : shape.lossRecords();
  }

  /** The one-way delay injected on every link between nodes; empty if there is none. */
  public static Optional<Delay> delay(Shape shape) {
    return Optional.ofNullable(shape.linkDelay()).map(Delay::parse);
  }

  /** The one-way delay on a cell's links; empty for a single replica, which has no links. */
  public static Optional<Delay> delay(Shape shape, Cell cell) {
    return cell.replicas() > 1 ? delay(shape) : Optional.empty();
  }

  /**
   * Returns the number of appends per mean injected round trip, or 0 if there is no link delay.
   * Below {@link #APART_BELOW}, latency can be modelled as if only one append were in flight at a
   * time.
   */
  public static double appendsPerRoundTrip(Shape shape) {
    return delay(shape).map(delay -> shape.ratePerSecond() * 2 * delay.meanNs() / 1e9).orElse(0.0);
  }

  /** Whether there is a load phase. */
  public static boolean hasLoad(Shape shape) {
    return !shape.measured().isZero();
  }

  /**
   * Returns a phrase for the arrival pattern, such as {@code , in bursts of 10,}. It is empty if
   * the arrivals are evenly spaced.
   */
  public static String rhythmInWords(Shape shape) {
    return switch (workload(shape).rhythm()) {
      case CONSTANT -> "";
      case POISSON -> ", at random (Poisson),";
      case BURSTS -> ", in bursts of " + BURST + ",";
    };
  }

  /** Returns the arrival process that determines when the operations start. */
  public static Arrivals arrivals(Shape shape, long seed) {
    return switch (workload(shape).rhythm()) {
      case CONSTANT -> new Arrivals.Constant(shape.ratePerSecond());
      case POISSON -> new Arrivals.Poisson(shape.ratePerSecond(), seed);
      case BURSTS -> new Arrivals.Bursts(shape.ratePerSecond(), BURST);
    };
  }

  /** Returns the load findings of a cell, one for each repetition that ran a load. */
  public static List<LoadFinding> found(Findings findings, String cell) {
    return findings.cells().stream()
        .filter(found -> found.cell().equals(cell))
        .flatMap(found -> Stream.ofNullable(found.load()))
        .toList();
  }
}
