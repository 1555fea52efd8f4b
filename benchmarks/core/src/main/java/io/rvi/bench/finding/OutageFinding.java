package io.rvi.bench.finding;

import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.plan.OutageEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of the outage trials on one cluster.
 *
 * @param fork the index of the cluster, from 0
 * @param detectionMs the backend's configured failure detection time
 * @param trials the trials in order, all under the same load
 * @param audit the checker's verdict on every append of the load; null when the load did not end
 * @param counts the load's operations by outcome; null when the load did not end
 * @param failure why trials are missing; null when all were run
 */
public record OutageFinding(
    String cell,
    int fork,
    long seed,
    long detectionMs,
    List<Trial> trials,
    @Nullable AckAudit audit,
    @Nullable OutcomeCounts counts,
    @Nullable String failure) {
  public OutageFinding {
    trials = List.copyOf(trials);
  }

  /**
   * One event.
   *
   * @param what the fault and its victims
   * @param proof the evidence that the fault took effect
   * @param voidBecause why the trial does not count; null when it does
   * @param victimControlled whether the affected leader was also the controller
   * @param gap the gap in the load's acknowledgements; null if the trial does not count
   * @param setup the conditions under which the event was injected; null in bundles older than
   *     rules version 5 (see {@code Plan.RULES})
   */
  public record Trial(
      OutageEvent event,
      String what,
      String proof,
      @Nullable String voidBecause,
      boolean victimControlled,
      Times times,
      @Nullable Gap gap,
      @Nullable Setup setup) {}

  /**
   * The conditions under which an event was injected. A trial first waits until the cluster has
   * settled, which means that earlier faults no longer affect it.
   *
   * @param restarts how often the wait for a settled cluster had to start again
   * @param phaseNs the random wait, derived from the seed, between the time when the cluster had
   *     settled and the event
   * @param timer the failure detector that writes wait for after this event, or {@code none}
   * @param timerMs the mean time until it fires, from the settings in effect; null if unknown
   */
  public record Setup(int restarts, long phaseNs, String timer, @Nullable Double timerMs) {}

  /**
   * The times of a trial, in nanoseconds since the start of the load.
   *
   * @param injectedNs when the injection began
   * @param effectiveNs when the injection was complete
   * @param healedNs when the observation ended. Healing began then, or from rules version 19 on,
   *     after the next acknowledgement unless writes had stopped
   * @param levelNs when all replicas were in sync again
   * @param epochSeenNs when a replica first reported a later epoch; null if not watched or not seen
   * @param leaderSeenNs when a leader of a later epoch was first seen; null if not watched or not
   *     seen
   * @param lookEveryMaxNs the longest polling interval until then, which is the precision of {@code
   *     epochSeenNs} and {@code leaderSeenNs}
   */
  public record Times(
      long injectedNs,
      long effectiveNs,
      long healedNs,
      long levelNs,
      @Nullable Long epochSeenNs,
      @Nullable Long leaderSeenNs,
      @Nullable Long lookEveryMaxNs) {
    /** The times of a trial in which the election was not watched. */
    public static Times unwatched(long injectedNs, long effectiveNs, long healedNs, long levelNs) {
      return new Times(injectedNs, effectiveNs, healedNs, levelNs, null, null, null);
    }
  }

  /**
   * The longest gap between acknowledgements after an event.
   *
   * @param fromNs the last acknowledgement before the gap
   * @param toNs the first acknowledgement after the gap, or the end of the observation if {@code
   *     ended} is false
   * @param ended whether writes resumed before the fault was healed
   * @param bandNs the highest response time that counts as recovered: twice the highest response
   *     time in the half second before the event
   * @param backNs the time from the event until all appends were within {@code bandNs} again; null
   *     if that was not observed
   * @param healGapNs the longest gap between healing and all replicas being in sync
   */
  public record Gap(
      long fromNs,
      long toNs,
      boolean ended,
      long bandNs,
      @Nullable Long backNs,
      @Nullable Long healGapNs) {
    /**
     * Returns how long no append was acknowledged. The result is a lower bound if {@code ended} is
     * false.
     */
    public long lengthNs() {
      return toNs - fromNs;
    }
  }
}
