package io.rvi.bench.link;

import java.time.Duration;

/**
 * The time that a message needs to pass a proxy on this machine, besides the proxy's wait. Links
 * wait that much less than their delay.
 *
 * <p>It is a property of the machine, so a JVM has one value for all clusters and baselines. A
 * command measures it once, while nothing else of its own runs, and passes it to its forks. A fork
 * that measured it among starting servers would simulate another network than its neighbours. In a
 * JVM that was given no value, it is zero, and the proxies' own delay comes on top.
 */
public final class OwnDelay {
  private static volatile Duration eachWay = Duration.ZERO;

  private OwnDelay() {}

  /** Returns the time for one direction. */
  public static Duration eachWay() {
    return eachWay;
  }

  /** Sets the time for one direction. It applies to each {@link Network} that is created later. */
  public static void set(Duration measured) {
    if (measured.isNegative()) {
      throw new IllegalArgumentException("a proxy's own delay is 0 or more, not " + measured);
    }
    eachWay = measured;
  }
}
