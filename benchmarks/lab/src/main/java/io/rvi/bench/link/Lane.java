package io.rvi.bench.link;

import java.util.ArrayDeque;
import java.util.SplittableRandom;

/** One direction of a link, shared by all its connections. Confined to the link's event loop. */
final class Lane {
  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  private final SplittableRandom random;
  private final long ownDelayNs;
  private LinkShape shape = LinkShape.PLAIN;
  private boolean silent;
  private long passedBytes;
  private long delayedBytes;
  private long heldBytes;

  /** The bursts of all connections that wait for bandwidth, in the order of their arrival. */
  private final ArrayDeque<Passage> wire = new ArrayDeque<>();

  /** Creates a lane whose bursts wait {@code ownDelayNs} less than their delay, or not at all. */
  Lane(SplittableRandom random, long ownDelayNs) {
    this.random = random;
    this.ownDelayNs = ownDelayNs;
  }

  LinkShape shape() {
    return shape;
  }

  /**
   * Changes the shape. Bytes that still wait for bandwidth are sent at the new rate from now on,
   * but keep the delay that they were given on arrival.
   */
  void shape(LinkShape changed, long nowNs) {
    double oldRate = shape.bytesPerSecond();
    shape = changed;
    forgetSent(nowNs);
    wire.removeIf(passage -> passage.dropped);
    long freeNs = nowNs;
    for (Passage passage : wire) {
      // The minimum differs from the burst's size only for the burst that is partly sent.
      double unsent =
          Math.min(passage.bytes, (passage.sentNs - nowNs) * oldRate / NANOS_PER_SECOND);
      freeNs += sendingNs(unsent);
      passage.sentNs = freeNs;
    }
  }

  boolean silent() {
    return silent;
  }

  void silent(boolean changed) {
    silent = changed;
  }

  /**
   * Schedules a burst of bytes that arrives now. Earlier bursts on the same connection may be due
   * later, because each has its own delay.
   *
   * @param delay the current delay of the burst's connection
   */
  Passage enter(int bytes, HeldDelay delay, long nowNs) {
    forgetSent(nowNs);
    long startNs = wire.isEmpty() ? nowNs : wire.getLast().sentNs;
    long waitNs = Math.max(0, delay.ns(shape.delay(), random, nowNs) - ownDelayNs);
    Passage passage = new Passage(bytes, startNs + sendingNs(bytes), waitNs);
    if (passage.sentNs != nowNs) {
      wire.add(passage);
    }
    return passage;
  }

  /** Whether any bytes may still be waiting for bandwidth. */
  boolean hasBacklog() {
    return !wire.isEmpty();
  }

  /** Moves the waiting bursts up into the time of those that were dropped. */
  void reschedule(long nowNs) {
    shape(shape, nowNs);
  }

  private void forgetSent(long nowNs) {
    while (!wire.isEmpty() && wire.getFirst().sentNs - nowNs <= 0) {
      wire.removeFirst();
    }
  }

  private long sendingNs(double bytes) {
    long rate = shape.bytesPerSecond();
    return rate == 0 ? 0 : Math.round(bytes * NANOS_PER_SECOND / rate);
  }

  void held(int bytes) {
    heldBytes += bytes;
  }

  void passed(int bytes, boolean delayed) {
    passedBytes += bytes;
    if (delayed) {
      delayedBytes += bytes;
    }
  }

  LinkState.DirectionState state() {
    return new LinkState.DirectionState(silent, shape, passedBytes, delayedBytes, heldBytes);
  }

  /**
   * The schedule of one burst: it waits until the simulated wire has sent it, then for its delay.
   */
  static final class Passage {
    private final int bytes;
    private final long delayNs;

    /** The {@link System#nanoTime} at which the wire finishes sending the last byte. */
    private long sentNs;

    private boolean dropped;

    private Passage(int bytes, long sentNs, long delayNs) {
      this.bytes = bytes;
      this.sentNs = sentNs;
      this.delayNs = delayNs;
    }

    /** The time at which to forward the burst. It can change until the wire has sent the burst. */
    long dueNs() {
      return sentNs + delayNs;
    }

    /** Marks the burst as discarded, so that {@link Lane#reschedule} frees its bandwidth. */
    void drop() {
      dropped = true;
    }
  }
}
