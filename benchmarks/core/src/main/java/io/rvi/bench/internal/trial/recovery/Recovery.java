package io.rvi.bench.internal.trial.recovery;

import java.time.Duration;

/** What a cluster did after a fault. */
public enum Recovery {
  /** The cluster served again, however late. */
  RESUMED,
  /** The survivors responded promptly, and still did not serve. */
  STOPPED,
  /**
   * The cluster did not serve, but the survivors responded too slowly to prove that it had stopped.
   */
  UNDECIDED;

  /**
   * How long to keep trying to read the log afterwards. If the cluster did not resume, the read
   * only serves to record that, so the wait is short.
   */
  public Duration patienceForReading() {
    return Duration.ofSeconds(this == RESUMED ? 60 : 1);
  }
}
