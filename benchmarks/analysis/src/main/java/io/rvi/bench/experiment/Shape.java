package io.rvi.bench.experiment;

import io.rvi.bench.lab.link.Delay;
import io.rvi.bench.load.warmup.WarmUpLimits;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How each cell is measured.
 *
 * @param ratePerSecond intended appends a second of the open loop, above 0
 * @param warmUp the least length of the warm-up, and the uncounted lead-in of the open loop
 * @param measured open loop that is counted
 * @param saturation pipelined load at full speed; its first third is warm-up; zero for none
 * @param resumeMax how long prompt survivors must fail to commit before writes count as stopped
 * @param lossRecords records of each topic of a loss trial; 0 or null when permanent loss is not
 *     tried
 * @param linkDelay of every link between nodes, each way, as {@link Delay#parse} reads it; null for
 *     links as they are
 * @param warmUpMax the limit of a warm-up that waits for a steady state; null fixes its length at
 *     {@code warmUp}
 * @param workload what the open loop asks for, and in which rhythm; null for evenly spaced appends
 * @param rounds interleaved rounds in which replica counts are measured on one cluster; null gives
 *     each cell its own cluster
 */
public record Shape(
    double ratePerSecond,
    Duration warmUp,
    Duration measured,
    Duration saturation,
    Duration resumeMax,
    @Nullable Integer lossRecords,
    @Nullable String linkDelay,
    @Nullable Duration warmUpMax,
    @Nullable Workload workload,
    @Nullable Integer rounds) {

  /** With a cluster for each cell. */
  public Shape(
      double ratePerSecond,
      Duration warmUp,
      Duration measured,
      Duration saturation,
      Duration resumeMax,
      @Nullable Integer lossRecords,
      @Nullable String linkDelay,
      @Nullable Duration warmUpMax,
      @Nullable Workload workload) {
    this(
        ratePerSecond,
        warmUp,
        measured,
        saturation,
        resumeMax,
        lossRecords,
        linkDelay,
        warmUpMax,
        workload,
        null);
  }

  /** Over links as they are. */
  public Shape(
      double ratePerSecond,
      Duration warmUp,
      Duration measured,
      Duration saturation,
      Duration resumeMax,
      @Nullable Integer lossRecords) {
    this(ratePerSecond, warmUp, measured, saturation, resumeMax, lossRecords, null);
  }

  /** Evenly spaced appends after the warm-up alone. */
  public Shape(
      double ratePerSecond,
      Duration warmUp,
      Duration measured,
      Duration saturation,
      Duration resumeMax,
      @Nullable Integer lossRecords,
      @Nullable String linkDelay) {
    this(
        ratePerSecond, warmUp, measured, saturation, resumeMax, lossRecords, linkDelay, null, null);
  }

  /** The same with other operations. */
  public Shape with(Workload other) {
    return new Shape(
        ratePerSecond,
        warmUp,
        measured,
        saturation,
        resumeMax,
        lossRecords,
        linkDelay,
        warmUpMax,
        other,
        rounds);
  }

  /**
   * The same with a load that goes on, uncounted, until it is steady.
   *
   * @param max for how long at the most, the warm-up included
   */
  public Shape warmingUpTo(Duration max) {
    return new Shape(
        ratePerSecond,
        warmUp,
        measured,
        saturation,
        resumeMax,
        lossRecords,
        linkDelay,
        max,
        workload,
        rounds);
  }

  /** How long the warm-up may last. */
  public WarmUpLimits warmUpLimits() {
    return warmUpLimits(warmUp);
  }

  /** The warm-up limits with another minimum. */
  public WarmUpLimits warmUpLimits(Duration min) {
    return new WarmUpLimits(
        min, warmUpMax == null || warmUpMax.compareTo(min) < 0 ? min : warmUpMax);
  }
}
