package io.rvi.bench.trial;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides from probes whether a cluster that does not serve has stopped for good. This class reads
 * no clock. The caller passes in times, measured from the fault.
 *
 * <p>Only the time between two promptly answered probes counts as evidence. The cluster counts as
 * stopped once there is enough evidence in total, and the latest evidence covers a whole recovery
 * window without interruption. The second condition gives survivors time to resume if they have
 * only just become responsive.
 */
final class StopEvidence {
  /**
   * The evidence needed to confirm a stop that the backend's protocol does not predict, as a
   * multiple of the recovery window.
   */
  private static final int UNPREDICTED_WINDOWS = 10;

  private static final Duration UNPREDICTED_MAX = Duration.ofMinutes(1);

  /**
   * How much longer to wait if the survivors respond slowly, in addition to the required duration
   * of evidence.
   */
  private static final Duration SLOW_MAX = Duration.ofMinutes(1);

  private final long windowNs;
  private final long requiredNs;

  // 0 <= unbrokenNs <= totalNs <= lastNs
  private long totalNs;
  private long unbrokenNs;
  private long lastNs;
  private boolean wasPrompt;

  /**
   * Starts with no evidence. {@code window} is the recovery window, which is how long a healthy
   * cluster may take to recover.
   */
  StopEvidence(Duration window, boolean isStopPredicted) {
    windowNs = window.toNanos();
    long unpredictedNs = Math.min(UNPREDICTED_WINDOWS * windowNs, UNPREDICTED_MAX.toNanos());
    requiredNs = isStopPredicted ? windowNs : Math.max(windowNs, unpredictedNs);
  }

  /**
   * Adds a probe that ended at {@code nowNs}. Returns the verdict, or empty if there is none yet.
   */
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
