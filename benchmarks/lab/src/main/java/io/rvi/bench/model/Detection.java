package io.rvi.bench.model;

import java.util.Arrays;
import java.util.SplittableRandom;

/** Models the time to detect a crash. */
public final class Detection {
  private static final double P99 = 0.99;

  private Detection() {}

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
