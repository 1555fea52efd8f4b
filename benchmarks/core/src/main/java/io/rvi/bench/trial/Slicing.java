package io.rvi.bench.trial;

import io.rvi.bench.link.Delay;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Calculates the number and length of the slices (short measurement periods) into which a load is
 * divided. Each round measures one slice of the load.
 */
public final class Slicing {
  private static final int SLICE_APPENDS_MIN = 10;
  private static final int MEDIAN_APPENDS = 15;
  private static final int ROUNDS_MIN = 3;

  /**
   * The minimum unmeasured lead-in of a slice, in round trips. A slice starts with an empty
   * pipeline, which must fill before appends are measured.
   */
  private static final int LEAD_IN_ROUND_TRIPS = 3;

  private Slicing() {}

  /**
   * Shortens a load so that each slice has just enough appends for a median. The number of rounds
   * does not change.
   */
  public static LoadSpec forMedians(LoadSpec loadSpec) {
    double appends = (double) MEDIAN_APPENDS * Loads.rounds(loadSpec);
    Duration needed = Duration.ofMillis((long) Math.ceil(1e3 * appends / loadSpec.ratePerSecond()));
    return Loads.withMeasured(loadSpec, Collections.min(List.of(needed, loadSpec.measured())));
  }

  /** The shortest lead-in of a slice over links with this one-way delay. */
  public static Duration leadIn(Delay linkDelay) {
    return Duration.ofNanos(Math.round(LEAD_IN_ROUND_TRIPS * 2 * linkDelay.meanNs()));
  }

  /**
   * Returns the largest number of rounds, up to {@code wanted}, that leaves each slice enough
   * appends and enough lead-in time. The result is never below {@code ROUNDS_MIN}.
   *
   * @param leadIn the total unmeasured lead-in time of all slices
   */
  public static int rounds(int wanted, double appends, Duration leadIn, Optional<Delay> linkDelay) {
    double byLinks =
        linkDelay
            .map(delay -> (double) leadIn.toNanos() / Math.max(1, leadIn(delay).toNanos()))
            .orElse((double) wanted);
    return (int)
        Math.max(ROUNDS_MIN, Math.min(wanted, Math.min(appends / SLICE_APPENDS_MIN, byLinks)));
  }
}
