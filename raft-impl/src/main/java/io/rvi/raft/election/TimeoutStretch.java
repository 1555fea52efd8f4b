package io.rvi.raft.election;

import java.time.Duration;
import java.util.List;

/**
 * The factor by which an overloaded node with many replicas lengthens its election timeouts.
 *
 * <p>Under load, one garbage collection can outlast the timeout and start an election in every
 * group. These elections then delay each other's votes beyond the timeout, and repeat without end,
 * even after the load has stopped. The factor therefore rises after a pause, since longer pauses
 * are likely to follow. It also rises when many elections are unfinished, to give them more time.
 * Does no I/O and reads no clock. Not thread-safe.
 */
final class TimeoutStretch {
  /** A node with up to this many replicas always keeps the configured failure detection time. */
  static final int REPLICAS_FREE = 24;

  private static final double FACTOR_MAX = 8;

  /**
   * The ratio of the election timeout to the last observed pause. Pauses grow with the load, and a
   * follower's timeout must also cover its leader's pauses.
   */
  private static final int PAUSES_PER_TIMEOUT = 6;

  /**
   * The number of simultaneous elections that counts as an election storm. Fewer elections do not
   * overload a node.
   */
  private static final int STORM_ELECTIONS = 8;

  /** The half-life of the factor. It is longer than the time between two garbage collections. */
  private static final Duration HALF_LIFE = Duration.ofSeconds(30);

  private final long timeoutMinMs;
  private final long periodMs;
  private double factor = 1;

  /**
   * Creates an instance for a node that is scheduled to call {@link #next} every {@code periodMs}.
   */
  TimeoutStretch(long timeoutMinMs, long periodMs) {
    this.timeoutMinMs = timeoutMinMs;
    this.periodMs = periodMs;
  }

  /**
   * Returns the new factor, which is at least 1.
   *
   * @param sinceLastMs the time since the last call
   * @param campaignsMs how long each current candidate has been campaigning
   */
  double next(int replicas, long sinceLastMs, List<Long> campaignsMs) {
    long stormMs =
        campaignsMs.size() < STORM_ELECTIONS
            ? 0
            : campaignsMs.stream().sorted().toList().get(campaignsMs.size() - STORM_ELECTIONS);
    double wantedMs = Math.max(PAUSES_PER_TIMEOUT * (sinceLastMs - periodMs), stormMs);
    double decayed = factor * Math.pow(0.5, (double) sinceLastMs / HALF_LIFE.toMillis());
    double wanted = replicas > REPLICAS_FREE ? Math.min(FACTOR_MAX, wantedMs / timeoutMinMs) : 1;
    // Lower the factor gradually, because Ratis may read the old minimum timeout together with the
    // new maximum, and must never see a maximum below the minimum.
    factor = Math.max(1, Math.max(decayed, wanted));
    return factor;
  }
}
