package io.rvi.bench.experiment.distance;

/**
 * The choice of in-flight windows. A window limits what can be in flight, either from the leader to
 * a follower or from the client to the leader.
 */
public enum Windows {
  /** The backend's defaults, unless the run sets others. */
  CONFIGURED("", ""),
  /** The same wide replication window for every backend, and a client window that never fills. */
  MATCHED("-matched", "matched windows");

  private final String suffix;
  private final String words;

  Windows(String suffix, String words) {
    this.suffix = suffix;
    this.words = words;
  }

  /**
   * The suffix that distinguishes the ids and files of these windows from those of the configured
   * windows.
   */
  String suffix() {
    return suffix;
  }

  /**
   * Describes the windows for display. Returns an empty string for the configured windows, which
   * are the default.
   */
  public String words() {
    return words;
  }
}
