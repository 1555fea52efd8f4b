package io.rvi.bench.internal.trial.recovery;

/** What the declared protocol says about a cluster that does not serve after a fault. */
public enum StopTheory {
  /** The cluster must not serve, so one window of evidence confirms the stop. */
  PREDICTED,
  /**
   * The cluster may either stay offline or recover. A stop needs as much evidence as one that
   * contradicts theory.
   */
  PERMITTED,
  /** The cluster must serve again. */
  EXCLUDED;

  /**
   * Returns {@link #PREDICTED} or {@link #EXCLUDED}, for a fault whose outcome the protocol
   * determines.
   */
  public static StopTheory predicted(boolean isPredicted) {
    return isPredicted ? PREDICTED : EXCLUDED;
  }
}
