package io.rvi.bench.internal.trial;

import io.rvi.bench.experiment.Shape;
import io.rvi.bench.internal.stored.plan.Loads;
import io.rvi.bench.lab.link.Delay;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** How finely a load can be sliced. */
public final class Slicing {
  private static final int SLICE_APPENDS_MIN = 10;
  private static final int MEDIAN_APPENDS = 15;
  private static final int ROUNDS_MIN = 3;

  /** A slice starts with an empty pipeline, which must be full before appends count. */
  private static final int LEAD_IN_ROUND_TRIPS = 3;

  private Slicing() {}

  /** A load with the same rounds that is only as long as the median of each slice needs. */
  public static Shape forMedians(Shape shape) {
    double appends = (double) MEDIAN_APPENDS * Loads.rounds(shape);
    Duration needed = Duration.ofMillis((long) Math.ceil(1e3 * appends / shape.ratePerSecond()));
    return Loads.withMeasured(shape, Collections.min(List.of(needed, shape.measured())));
  }

  /**
   * Returns the largest number of rounds, up to {@code wanted}, that leaves each slice enough
   * appends and lead-in.
   *
   * @param leadIn the total lead-in of all slices
   */
  public static int rounds(int wanted, double appends, Duration leadIn, Optional<Delay> linkDelay) {
    double byLinks =
        linkDelay
            .map(delay -> leadIn.toNanos() / Math.max(1, LEAD_IN_ROUND_TRIPS * 2 * delay.meanNs()))
            .orElse((double) wanted);
    return (int)
        Math.max(ROUNDS_MIN, Math.min(wanted, Math.min(appends / SLICE_APPENDS_MIN, byLinks)));
  }
}
