package io.rvi.bench.internal.trial.recovery;

/** What the declared protocol says about a cluster that does not serve after a fault. */
public enum StopTheory {
  /** It must not serve, so one window of evidence confirms that. */
  PREDICTED,
  /** It may stay offline or recover, so a stop needs as much evidence as a contradiction. */
  PERMITTED,
  /** It must serve again. */
  EXCLUDED;

  /** For a fault whose outcome the protocol decides either way. */
  public static StopTheory predicted(boolean isPredicted) {
    return isPredicted ? PREDICTED : EXCLUDED;
  }
}
