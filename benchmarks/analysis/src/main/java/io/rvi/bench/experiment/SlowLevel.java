package io.rvi.bench.experiment;

import io.rvi.bench.experiment.internal.cell.SlowLevels;

/**
 * What is wrong with a cluster for a while though no server is down.
 *
 * @param kind what it is
 * @param millis the one-way delay, the length of each pause, or how long the link is cut
 * @param followers how many followers are slow, 1 or more; of a cut link 1
 */
public record SlowLevel(Kind kind, long millis, int followers) {

  /** What is wrong. */
  public enum Kind {
    /** The links between some followers and all other nodes carry bytes later, both ways. */
    DELAY,
    /** The processes of some followers are frozen, shortly and again and again. */
    PAUSES,
    /** The one link between the leader and a follower carries nothing, either way. */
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

  /** Such as {@code delay-5ms}, {@code delay-5ms-x2} for two followers, or {@code link-cut}. */
  public String label() {
    String name =
        switch (kind) {
          case DELAY -> "delay-" + millis + "ms";
          case PAUSES -> "pauses-" + millis + "ms";
          case LINK_CUT -> "link-cut";
        };
    return followers > 1 ? name + "-x" + followers : name;
  }
}
