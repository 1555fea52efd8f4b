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
  /** At this many appends per round trip or more, queueing between appends becomes visible. */
  public static final double APART_BELOW = 0.2;

  /** The measured time is divided by this to get {@link #ownTime}. */
  private static final int OWN_PART = 6;

  /** Operations that start at once in {@link Workload.Rhythm#BURSTS}. */
  private static final int BURST = 10;

  /**
   * A pipeline needs time to fill, so the time at saturation is split into at most three rounds.
   */
  private static final int THROUGHPUT_ROUNDS_MAX = 3;

  private Loads() {}

  /**
   * How long latency is measured before links are delayed, to find the implementation's overhead.
   */
  public static Duration ownTime(Shape shape) {
    return shape.measured().dividedBy(OWN_PART);
  }

  /** A copy with another length of the measured phase; zero means no load. */
  public static Shape withMeasured(Shape shape, Duration length) {
    return with(shape, shape.ratePerSecond(), length, shape.rounds());
  }

  /** A copy with another rate. */
  public static Shape withRate(Shape shape, double ratePerSecond) {
    return with(shape, ratePerSecond, shape.measured(), shape.rounds());
  }

  /** A copy with another number of rounds. */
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
   * The number of appends per mean injected round trip; 0 without a link delay. The model of one
   * append at a time holds below {@link #APART_BELOW}.
   */
  public static double appendsPerRoundTrip(Shape shape) {
    return delay(shape).map(delay -> shape.ratePerSecond() * 2 * delay.meanNs() / 1e9).orElse(0.0);
  }

  /** Whether there is a load phase. */
  public static boolean hasLoad(Shape shape) {
    return !shape.measured().isZero();
  }

  /** A phrase for the arrival pattern, such as {@code , in bursts of 10,}; empty if it is even. */
  public static String rhythmInWords(Shape shape) {
    return switch (workload(shape).rhythm()) {
      case CONSTANT -> "";
      case POISSON -> ", at random (Poisson),";
      case BURSTS -> ", in bursts of " + BURST + ",";
    };
  }

  /** When the operations start. */
  public static Arrivals arrivals(Shape shape, long seed) {
    return switch (workload(shape).rhythm()) {
      case CONSTANT -> new Arrivals.Constant(shape.ratePerSecond());
      case POISSON -> new Arrivals.Poisson(shape.ratePerSecond(), seed);
      case BURSTS -> new Arrivals.Bursts(shape.ratePerSecond(), BURST);
    };
  }

  /** The loads of a cell, one for each repetition that has one. */
  public static List<LoadFinding> found(Findings findings, String cell) {
    return findings.cells().stream()
        .filter(found -> found.cell().equals(cell))
        .flatMap(found -> Stream.ofNullable(found.load()))
        .toList();
  }
}
