package io.rvi.raft.config;

import java.time.Duration;

/**
 * The election timeouts with which Ratis detects a dead leader in a given mean time.
 *
 * <p>A Ratis follower does not simply time out a fixed time after the last message. It draws a time
 * {@code T} from {@code [min, max]}, sleeps that long, and becomes a candidate only if no message
 * arrived in the last {@code T}. Otherwise it sleeps again. The first follower to become a
 * candidate determines the detection time.
 *
 * <p>With {@code max = 2 min}, as in Ratis's defaults, the mean detection time is {@code min} times
 * a factor that depends only on the number of followers. The factors assume that the leader crashes
 * under load, that is, just after sending a message. The crash of an idle leader is detected up to
 * one heartbeat interval ({@code min / 2}) sooner, and about {@code min / 4} sooner on average. A
 * test verifies the factors by simulating the follower's sleep loop.
 */
record ElectionTimeouts(Duration min, Duration max) {
  /**
   * The ratio of the mean detection time to {@code min}, for 1 to 6 followers. The last value also
   * applies to more than 6 followers.
   */
  private static final double[] FACTORS = {2.280, 1.960, 1.806, 1.711, 1.643, 1.590};

  /**
   * Returns the timeouts for a mean detection time.
   *
   * @param detection the mean time from a crash to its detection
   * @param nodes the cluster size, at least 1; a single node has no followers, and gets the
   *     timeouts of a two-node cluster
   */
  public static ElectionTimeouts forDetection(Duration detection, int nodes) {
    double micros = detection.toNanos() / 1_000.0 / factor(nodes);
    Duration min = Duration.ofMillis(Math.max(1, Math.round(micros / 1_000)));
    return new ElectionTimeouts(min, min.multipliedBy(2));
  }

  /** Returns the ratio of the mean detection time to {@link #min} for a cluster size. */
  static double factor(int nodes) {
    return FACTORS[Math.min(Math.max(nodes - 2, 0), FACTORS.length - 1)];
  }
}
