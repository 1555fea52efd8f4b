package io.rvi.bench.link;

import java.util.SplittableRandom;

/**
 * The current delay of one direction of a connection. A new delay is drawn only after the previous
 * one has elapsed.
 *
 * <p>Depending on buffers and writers, a message can arrive in several reads. Because order is
 * preserved, a separate delay for each read would make the message wait for the longest of them,
 * and a protocol that writes in more pieces would look slower. In a real network, packets that
 * follow each other closely meet the same queues and have similar delays.
 */
final class HeldDelay {
  private Delay from = Delay.NONE;
  private long ns;
  private long untilNs;

  /**
   * Returns the delay for bytes that have just arrived.
   *
   * @param delay the distribution; a change of distribution takes effect immediately
   * @param nowNs the current {@link System#nanoTime}
   */
  long ns(Delay delay, SplittableRandom random, long nowNs) {
    if (!delay.equals(from) || nowNs - untilNs >= 0) {
      from = delay;
      ns = delay.sampleNs(random);
      untilNs = nowNs + ns;
    }
    return ns;
  }
}
