package io.rvi.bench.trial;

/**
 * What the backend's declared protocol predicts about whether a cluster stops serving after a
 * fault.
 */
public enum StopTheory {
  /**
   * The cluster must stop serving. The stop is confirmed once it has been observed for as long as a
   * healthy cluster may take to recover.
   */
  PREDICTED,
  /**
   * The cluster may either stay offline or recover. Confirming a stop takes as much evidence as for
   * {@code EXCLUDED}.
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
