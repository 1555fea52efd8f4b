package io.rvi.bench.analysis.internal.stored.plan;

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
  /** From so many appends a round trip on, one waits for another often enough to show. */
  public static final double APART_BELOW = 0.2;

  /** The implementation's own time is taken for such a part of the measured time. */
  private static final int OWN_PART = 6;

  /** Operations that start at once in {@link Workload.Rhythm#BURSTS}. */
  private static final int BURST = 10;

  /** A full pipeline needs time to fill, so its rounds are never shorter than a third. */
  private static final int THROUGHPUT_ROUNDS_MAX = 3;

  private Loads() {}

  /** How long the implementation's own time is taken before links are delayed. */
  public static Duration ownTime(Shape shape) {
    return shape.measured().dividedBy(OWN_PART);
  }

  /** The same with another length of what is counted of the load; zero for no load. */
  public static Shape withMeasured(Shape shape, Duration length) {
    return with(shape, shape.ratePerSecond(), length, shape.rounds());
  }

  /** The same at another rate. */
  public static Shape withRate(Shape shape, double ratePerSecond) {
    return with(shape, ratePerSecond, shape.measured(), shape.rounds());
  }

  /** The same in another number of rounds. */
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

  /** What the open loop asks for. */
  public static Workload workload(Shape shape) {
    return shape.workload() == null ? Workload.APPENDS : shape.workload();
  }

  /** The number of interleaved rounds. */
  public static int rounds(Shape shape) {
    return shape.rounds() == null ? 1 : shape.rounds();
  }

  /** The number of interleaved rounds at full speed. */
  public static int throughputRounds(Shape shape) {
    return Math.min(THROUGHPUT_ROUNDS_MAX, rounds(shape));
  }

  /** Records of each topic of a loss trial; 0 when permanent loss is not tried. */
  public static int lossRecords(Shape shape) {
    return shape.lossRecords() == null ? 0 : shape.lossRecords();
  }

  /** The delay of every link between nodes, each way; empty for links as they are. */
  public static Optional<Delay> delay(Shape shape) {
    return Optional.ofNullable(shape.linkDelay()).map(Delay::parse);
  }

  /** The same of a cell's links; empty for a single replica, which has none. */
  public static Optional<Delay> delay(Shape shape, Cell cell) {
    return cell.replicas() > 1 ? delay(shape) : Optional.empty();
  }

  /**
   * Appends in a mean round trip over delayed links; 0 for links as they are. Theory of single
   * appends holds below {@link #APART_BELOW}.
   */
  public static double appendsPerRoundTrip(Shape shape) {
    return delay(shape).map(delay -> shape.ratePerSecond() * 2 * delay.meanNs() / 1e9).orElse(0.0);
  }

  /** Whether there is a part under load. */
  public static boolean hasLoad(Shape shape) {
    return !shape.measured().isZero();
  }

  /** What an even load of appends is not, such as {@code , bursts of 10}; else nothing. */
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
