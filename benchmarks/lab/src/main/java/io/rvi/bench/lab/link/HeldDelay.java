package io.rvi.bench.lab.link;

import java.util.SplittableRandom;

/**
 * The delay that one direction of a connection has now: drawn anew once the last one drawn is over.
 *
 * <p>A message comes in several reads, as buffers and writers will have it. Order is kept, so that
 * a delay drawn for each read would make the message wait for the longest of them, and a protocol
 * that writes in more pieces look slower. Packets that follow each other closely meet the same
 * queues, and take as long.
 */
final class HeldDelay {
  private Delay from = Delay.NONE;
  private long ns;
  private long untilNs;

  /**
   * The delay of bytes that came now.
   *
   * @param delay what it is drawn from; another one than before holds at once
   * @param random by which
   * @param nowNs on the clock of System.nanoTime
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
