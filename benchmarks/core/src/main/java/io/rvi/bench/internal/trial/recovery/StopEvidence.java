package io.rvi.bench.internal.trial.recovery;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides from probes whether a cluster that does not serve has stopped for good. The class is
 * pure: times are passed in, measured from the fault.
 *
 * <p>Only the time between two promptly answered probes counts as evidence. A stop needs enough
 * evidence in total, ending with one unbroken window, so that survivors that have only just become
 * responsive have time to resume.
 */
final class StopEvidence {
  /** A stop that theory does not predict needs this many windows of evidence. */
  private static final int UNPREDICTED_WINDOWS = 10;

  private static final Duration UNPREDICTED_MAX = Duration.ofMinutes(1);

  /** How long to wait for slow survivors, beyond the time that the evidence requires. */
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
