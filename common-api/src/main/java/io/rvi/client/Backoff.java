package io.rvi.client;

import java.util.concurrent.TimeUnit;

/** The pauses between the attempts of an operation or of a partition's batches. */
final class Backoff {
  private static final long MIN_MS = 2;
  private static final long MAX_MS = 100;

  static final String DESCRIPTION = MIN_MS + " ms, doubling up to " + MAX_MS + " ms";

  private long pauseMs = MIN_MS;

  long nextNanos() {
    long nanos = TimeUnit.MILLISECONDS.toNanos(pauseMs);
    pauseMs = Math.min(MAX_MS, 2 * pauseMs);
    return nanos;
  }

  void reset() {
    pauseMs = MIN_MS;
  }
}
