package io.rvi.bench.check;

/**
 * {@link System#nanoTime} in steps of a microsecond, for whatever enters a history. Its files take
 * half the bytes that finer times cost, and no verdict changes: an event is before another only
 * where its time is less, and rounding down keeps that from being said of two that overlapped.
 */
public final class HistoryClock {
  /** The step. */
  static final long GRAIN_NS = 1_000;

  private HistoryClock() {}

  /** Nanoseconds from an arbitrary origin, a multiple of {@link #GRAIN_NS}. */
  public static long nowNs() {
    long nowNs = System.nanoTime();
    return nowNs - Math.floorMod(nowNs, GRAIN_NS);
  }
}
