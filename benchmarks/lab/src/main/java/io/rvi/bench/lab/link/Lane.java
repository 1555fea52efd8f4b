package io.rvi.bench.lab.link;

import java.util.SplittableRandom;

/** One direction of a link, shared by all its connections. Confined to the link's event loop. */
final class Lane {
  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  private final SplittableRandom random;
  private LinkShape shape = LinkShape.PLAIN;
  private boolean silent;
  private long passedBytes;
  private long delayedBytes;
  private long heldBytes;

  /** The {@link System#nanoTime} at which the simulated wire finishes sending its last byte. */
  private long wireFreeNs;

  Lane(SplittableRandom random) {
    this.random = random;
  }

  LinkShape shape() {
    return shape;
  }

  void shape(LinkShape changed, long nowNs) {
    shape = changed;
    wireFreeNs = nowNs;
  }

  boolean silent() {
    return silent;
  }

  void silent(boolean changed) {
    silent = changed;
  }

  /**
   * Returns the time at which to forward a burst of bytes that arrives now. Earlier bursts on the
   * same connection are not taken into account.
   *
   * @param delay the current delay of the burst's connection
   */
  long dueNs(int bytes, HeldDelay delay, long nowNs) {
    long throughNs = nowNs;
    if (shape.bytesPerSecond() > 0) {
      long startNs = wireFreeNs - nowNs > 0 ? wireFreeNs : nowNs;
      throughNs = startNs + bytes * NANOS_PER_SECOND / shape.bytesPerSecond();
      wireFreeNs = throughNs;
    }
    return throughNs + delay.ns(shape.delay(), random, nowNs);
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
}
