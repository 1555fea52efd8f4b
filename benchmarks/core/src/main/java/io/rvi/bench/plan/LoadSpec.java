package io.rvi.bench.plan;

import io.rvi.bench.link.Delay;
import io.rvi.bench.load.WarmUpLimits;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How each cell is measured.
 *
 * @param ratePerSecond intended appends per second of the open loop, above 0
 * @param warmUp the minimum length of the warm-up, and also the length of the open loop's
 *     unmeasured lead-in
 * @param measured the length of the measured open loop
 * @param saturation the length of the pipelined load at full speed, or zero for no such load. Its
 *     first third is warm-up
 * @param resumeMax how long to wait for writes to resume after a crash. They count as stopped if
 *     the surviving nodes respond but commit nothing for this long
 * @param lossRecords the records per topic in a disk-loss trial; 0 or null for no such trial
 * @param linkDelay the one-way delay between nodes, as {@link Delay#parse} reads it; null for none
 * @param warmUpMax the maximum length of a warm-up that waits for a steady state. If null, the
 *     warm-up lasts exactly {@code warmUp}
 * @param workload the open loop's operations and arrival pattern; null for evenly spaced appends
 * @param rounds the number of rounds in which the cells' loads take turns, with different replica
 *     counts sharing one cluster; null gives each cell its own cluster
 */
public record LoadSpec(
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

  /**
   * Starts a load spec at the given rate, in which every time is zero and every option is absent.
   */
  public static Builder builder(double ratePerSecond) {
    return new Builder(ratePerSecond);
  }

  /** Starts a changed copy of this load spec. */
  public Builder toBuilder() {
    return builder(ratePerSecond)
        .warmUp(warmUp)
        .measured(measured)
        .saturation(saturation)
        .resumeMax(resumeMax)
        .lossRecords(lossRecords)
        .linkDelay(linkDelay)
        .warmUpMax(warmUpMax)
        .workload(workload)
        .rounds(rounds);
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

  /** Sets the components of a load spec by name. */
  public static final class Builder {
    private double ratePerSecond;
    private Duration warmUp = Duration.ZERO;
    private Duration measured = Duration.ZERO;
    private Duration saturation = Duration.ZERO;
    private Duration resumeMax = Duration.ZERO;
    private @Nullable Integer lossRecords;
    private @Nullable String linkDelay;
    private @Nullable Duration warmUpMax;
    private @Nullable Workload workload;
    private @Nullable Integer rounds;

    private Builder(double ratePerSecond) {
      this.ratePerSecond = ratePerSecond;
    }

    public Builder ratePerSecond(double value) {
      ratePerSecond = value;
      return this;
    }

    public Builder warmUp(Duration value) {
      warmUp = value;
      return this;
    }

    public Builder measured(Duration value) {
      measured = value;
      return this;
    }

    public Builder saturation(Duration value) {
      saturation = value;
      return this;
    }

    public Builder resumeMax(Duration value) {
      resumeMax = value;
      return this;
    }

    public Builder lossRecords(@Nullable Integer value) {
      lossRecords = value;
      return this;
    }

    public Builder linkDelay(@Nullable String value) {
      linkDelay = value;
      return this;
    }

    public Builder warmUpMax(@Nullable Duration value) {
      warmUpMax = value;
      return this;
    }

    public Builder workload(@Nullable Workload value) {
      workload = value;
      return this;
    }

    public Builder rounds(@Nullable Integer value) {
      rounds = value;
      return this;
    }

    /** Returns the load spec. */
    public LoadSpec build() {
      return new LoadSpec(
          ratePerSecond,
          warmUp,
          measured,
          saturation,
          resumeMax,
          lossRecords,
          linkDelay,
          warmUpMax,
          workload,
          rounds);
    }
  }
}
