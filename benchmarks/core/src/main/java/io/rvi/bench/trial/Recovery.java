package io.rvi.bench.trial;

import java.time.Duration;

/** What a cluster did after a fault. */
public enum Recovery {
  /** The cluster served again, however late. */
  RESUMED,
  /** The surviving nodes responded promptly, but the cluster still did not serve. */
  STOPPED,
  /**
   * The cluster did not serve, but the survivors responded too slowly to prove that it had stopped.
   */
  UNDECIDED;

  /**
   * Returns how long to keep trying to read the log after this outcome. The wait is short if the
   * cluster did not resume, because the read then only documents that the log is unavailable.
   */
  public Duration patienceForReading() {
    return Duration.ofSeconds(this == RESUMED ? 60 : 1);
  }
}
