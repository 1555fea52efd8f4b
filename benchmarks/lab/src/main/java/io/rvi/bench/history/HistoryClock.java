package io.rvi.bench.history;

/**
 * The clock for all timestamps in a history: {@link System#nanoTime} rounded down to a microsecond.
 * Rounding halves the size of history files and cannot cause a false violation. One event precedes
 * another only if its timestamp is strictly smaller, so rounding down never orders two operations
 * that overlapped.
 */
public final class HistoryClock {
  /** The resolution of the clock. */
  static final long GRAIN_NS = 1_000;

  private HistoryClock() {}

  /** Returns nanoseconds since an arbitrary origin, as a multiple of {@link #GRAIN_NS}. */
  public static long nowNs() {
    long nowNs = System.nanoTime();
    return nowNs - Math.floorMod(nowNs, GRAIN_NS);
  }
}
