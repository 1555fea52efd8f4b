package io.rvi.bench.plan;

/**
 * A temporary slowdown of a cluster in which all servers stay up.
 *
 * @param millis the one-way delay, the length of each pause, or how long the link is cut
 * @param followers the number of slow followers, 1 or more; 1 for a cut link
 */
public record SlowLevel(Kind kind, long millis, int followers) {

  /** The kind of slowdown. */
  public enum Kind {
    /** The links between some followers and all other nodes are delayed in both directions. */
    DELAY,
    /** The processes of some followers are paused briefly and repeatedly. */
    PAUSES,
    /** The link between the leader and one follower is cut in both directions. */
    LINK_CUT
  }

  public SlowLevel {
    if (millis < 1 || followers < 1) {
      throw new IllegalArgumentException(
          "time and followers are 1 or more, not " + millis + " and " + followers);
    }
    if (kind == Kind.PAUSES && millis * 1_000_000 >= SlowLevels.PAUSE_EVERY_NS) {
      throw new IllegalArgumentException(
          "a pause ends before the next begins, after a second, not after " + millis + " ms");
    }
  }

  /**
   * The slowdown's name, such as {@code delay-5ms}, {@code delay-5ms-x2} for two followers, or
   * {@code link-cut}.
   */
  public String label() {
    String name =
        switch (kind) {
          case DELAY -> "delay-" + millis + "ms";
          case PAUSES -> "pauses-" + millis + "ms";
          case LINK_CUT -> "link-cut";
        };
    return followers > 1 ? name + "-x" + followers : name;
  }

  /** The slowdown as a condition of a citation. */
  public String condition() {
    return "a slow follower (" + label() + ")";
  }
}
