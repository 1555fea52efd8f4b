package io.rvi.bench.model;

import java.util.Arrays;
import java.util.SplittableRandom;

/** The minimum, mean and maximum time to detect a crash, in milliseconds. */
public record Detection(double minMs, double meanMs, double maxMs) {
  private static final int SESSION_TICKS_MIN = 2;
  private static final int SESSION_TICKS_MAX = 20;
  private static final double P99 = 0.99;

  /**
   * Models the expiry of a ZooKeeper session. A client pings at intervals of one third of its
   * timeout, and the server rounds the expiry time up to a whole tick (ExpiryQueue in ZooKeeper
   * 3.9).
   *
   * @param timeoutMs the requested session timeout, which is clamped to between 2 and 20 ticks
   * @param tickMs the server's {@code tickTime}
   */
  public static Detection ofSession(double timeoutMs, double tickMs) {
    double granted =
        Math.min(Math.max(timeoutMs, SESSION_TICKS_MIN * tickMs), SESSION_TICKS_MAX * tickMs);
    return new Detection(2 * granted / 3, 5 * granted / 6 + tickMs / 2, granted + tickMs);
  }

  /**
   * Returns the mean time from a leader crash to the first election timeout in textbook Raft. That
   * is the minimum of n - 1 uniform timeouts, each counted from the last heartbeat.
   *
   * @param minMs the minimum election timeout
   * @param maxMs the maximum election timeout
   * @param replicas n, 2 or more
   * @param heartbeatMs the heartbeat interval
   */
  public static double textbookRaftMs(
      double minMs, double maxMs, int replicas, double heartbeatMs) {
    return minMs + (maxMs - minMs) / replicas - heartbeatMs / 2;
  }

  /**
   * Returns an upper bound on the probability of a split vote, which needs the first two election
   * timeouts to be close together.
   *
   * @param windowMs the difference between the maximum and the minimum election timeout
   * @param closeMs the gap below which votes can split, which is about one round trip
   * @param replicas n, 2 or more
   */
  public static double splitVoteBound(double windowMs, double closeMs, int replicas) {
    return 1 - Math.pow(1 - closeMs / windowMs, replicas - 1.0);
  }

  /**
   * Simulates the follower loop of Ratis 3.3.0. Each follower sleeps for a random timeout, and then
   * checks whether the leader's last message is at least that old.
   *
   * @param runs the number of crashes to simulate
   * @param seed makes the result reproducible
   */
  public static Simulated ofRatisLoop(RatisLoop loop, int runs, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    double[] detected = new double[runs];
    Arrays.setAll(detected, run -> loop.crash(random));
    Arrays.sort(detected);
    return new Simulated(
        Arrays.stream(detected).average().orElseThrow(), detected[(int) (P99 * runs)]);
  }

  /** The mean and the 99th percentile of a simulated detection time. */
  public record Simulated(double meanMs, double p99Ms) {}

  /**
   * The election timing of the followers of a Ratis leader.
   *
   * @param minMs the minimum election timeout
   * @param maxMs the maximum election timeout
   * @param replicas n, 2 or more
   * @param heartbeatMs the interval between the leader's messages; 0 under load, where the last
   *     message arrives just before the crash
   */
  public record RatisLoop(double minMs, double maxMs, int replicas, double heartbeatMs) {
    /**
     * The number of sleeps that are simulated before the crash, which is enough to randomize a
     * follower's phase.
     */
    private static final int SLEEPS_BEFORE = 10;

    private double crash(SplittableRandom random) {
      double lastMs = heartbeatMs > 0 ? -random.nextDouble() * heartbeatMs : 0;
      double first = Double.MAX_VALUE;
      for (int follower = 1; follower < replicas; follower++) {
        first = Math.min(first, follower(random, lastMs));
      }
      return first;
    }

    private double follower(SplittableRandom random, double lastMs) {
      double nowMs = -SLEEPS_BEFORE * maxMs - random.nextDouble() * maxMs;
      while (true) {
        double sleepMs = minMs + random.nextDouble() * (maxMs - minMs);
        nowMs += sleepMs;
        // Before the crash, messages are frequent enough that the check always finds a recent one.
        if (nowMs >= 0 && nowMs - lastMs >= sleepMs) {
          return nowMs;
        }
      }
    }
  }
}
