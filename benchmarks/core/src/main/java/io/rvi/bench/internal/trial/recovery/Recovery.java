package io.rvi.bench.internal.trial.recovery;

import java.time.Duration;

/** What a cluster did after a fault. */
public enum Recovery {
  /** It served again, however late. */
  RESUMED,
  /** The survivors responded promptly, and still did not serve. */
  STOPPED,
  /** It did not serve, but the survivors were too slow for that to be evidence. */
  UNDECIDED;

  /** How long to read the log afterwards. A read of a stopped log only records that it stopped. */
  public Duration patienceForReading() {
    return Duration.ofSeconds(this == RESUMED ? 60 : 1);
  }
}
