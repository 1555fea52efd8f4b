package io.rvi.bench.internal.experiments.distance;

/** The limits on what is in flight to a follower and from the client. */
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

  /** What sets its ids and files apart from those of the configured windows. */
  String suffix() {
    return suffix;
  }

  /** Empty for the configured windows, which go without saying. */
  public String words() {
    return words;
  }
}
