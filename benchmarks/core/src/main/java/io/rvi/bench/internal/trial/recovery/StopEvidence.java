package io.rvi.bench.internal.trial.recovery;

import java.time.Duration;
import java.util.Optional;

/**
 * Weighs the probes of a cluster that does not serve. Pure: times are arguments, and count from the
 * fault.
 *
 * <p>Only the time between two prompt probes is evidence. A stop needs enough of it in total, and
 * one unbroken window at the end, so that survivors that have only just recovered get their chance.
 */
final class StopEvidence {
  /** A stop that theory does not predict needs this many windows of evidence. */
  private static final int UNPREDICTED_WINDOWS = 10;

  private static final Duration UNPREDICTED_MAX = Duration.ofMinutes(1);

  /** How much longer than the required evidence slow survivors are awaited. */
  private static final Duration SLOW_MAX = Duration.ofMinutes(1);

  private final long windowNs;
  private final long requiredNs;

  // 0 <= unbrokenNs <= totalNs <= lastNs
  private long totalNs;
  private long unbrokenNs;
  private long lastNs;
  private boolean wasPrompt;

  /** The window is how long a healthy cluster may take to recover. */
  StopEvidence(Duration window, boolean isStopPredicted) {
    windowNs = window.toNanos();
    long unpredictedNs = Math.min(UNPREDICTED_WINDOWS * windowNs, UNPREDICTED_MAX.toNanos());
    requiredNs = isStopPredicted ? windowNs : Math.max(windowNs, unpredictedNs);
  }

  /** Adds a probe that ended at this time, and returns the verdict once there is one. */
  Optional<Recovery> probed(long nowNs, boolean isPrompt) {
    long evidenceNs = wasPrompt && isPrompt ? nowNs - lastNs : 0;
    totalNs += evidenceNs;
    unbrokenNs = isPrompt ? unbrokenNs + evidenceNs : 0;
    lastNs = nowNs;
    wasPrompt = isPrompt;
    if (totalNs >= requiredNs && unbrokenNs >= windowNs) {
      return Optional.of(Recovery.STOPPED);
    }
    return nowNs >= requiredNs + SLOW_MAX.toNanos()
        ? Optional.of(Recovery.UNDECIDED)
        : Optional.empty();
  }
}
