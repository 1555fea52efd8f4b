package io.rvi.bench.experiment.outage;

import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outage;
import io.rvi.bench.load.Outcome;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Computes an event's outage from the operations of the load. The <em>band</em> is the limit of
 * normal latency: twice the longest response time shortly before the event.
 */
final class OutageTiming {
  /** The length of the window before the event from which the band is computed. */
  static final long BASE_NS = 500_000_000L;

  /** How long all appends must stay within the band for latency to count as recovered. */
  static final long STEADY_NS = 300_000_000L;

  private static final int BAND_FACTOR = 2;

  private OutageTiming() {}

  /**
   * The outage of an event.
   *
   * @param hasResumed whether an append was acknowledged after the observation had ended and before
   *     the fault was healed
   * @return null when no append was acknowledged before the event
   */
  static OutageFinding.@Nullable Gap of(
      OperationLog operations, OutageFinding.Times times, boolean hasResumed) {
    Optional<Outage> outage =
        hasResumed
            ? Outage.resumed(operations, times.injectedNs(), times.healedNs())
            : Outage.after(operations, times.injectedNs(), times.healedNs());
    if (outage.isEmpty()) {
      return null;
    }
    Outage found = outage.get();
    long bandNs = BAND_FACTOR * longestBefore(operations, times.injectedNs());
    return new OutageFinding.Gap(
        found.fromNs(),
        found.toNs(),
        found.ended(),
        bandNs,
        found.ended() ? back(operations, times, found.toNs(), bandNs) : null,
        Outage.after(operations, times.healedNs(), times.levelNs())
            .map(Outage::lengthNs)
            .orElse(null));
  }

  private static long longestBefore(OperationLog operations, long eventNs) {
    long longest = 0;
    for (int i = 0; i < operations.size(); i++) {
      long intendedNs = operations.intendedNs(i);
      boolean before = intendedNs >= eventNs - BASE_NS && intendedNs < eventNs;
      if (before && operations.outcome(i) == Outcome.COMMITTED && operations.endedNs(i) < eventNs) {
        longest = Math.max(longest, operations.responseNs(i));
      }
    }
    return longest;
  }

  /**
   * Returns the time from the event until latency stayed within the band again. Returns 0 if
   * latency never left the band, and null if it did not recover before the fault was healed.
   */
  private static @Nullable Long back(
      OperationLog operations, OutageFinding.Times times, long gapEndNs, long bandNs) {
    boolean hasLeft = false;
    long steadyFromNs = -1;
    for (int i = 0; i < operations.size(); i++) {
      long intendedNs = operations.intendedNs(i);
      if (intendedNs >= times.healedNs()) {
        break;
      }
      boolean meets =
          operations.outcome(i) == Outcome.COMMITTED && operations.responseNs(i) <= bandNs;
      hasLeft |= !meets && intendedNs >= times.injectedNs();
      if (intendedNs < gapEndNs) {
        continue;
      }
      if (!meets) {
        steadyFromNs = -1;
      } else if (steadyFromNs < 0) {
        steadyFromNs = intendedNs;
      } else if (intendedNs - steadyFromNs >= STEADY_NS) {
        return hasLeft ? steadyFromNs - times.injectedNs() : 0L;
      }
    }
    return hasLeft ? null : 0L;
  }
}
