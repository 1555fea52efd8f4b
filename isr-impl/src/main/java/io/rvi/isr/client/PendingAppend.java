package io.rvi.isr.client;

import io.rvi.api.Appended;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A pending append. The same object is the caller's future and contains the data to send. */
final class PendingAppend extends CompletableFuture<Appended> {
  private final byte[] payload;
  private final long endNanos;

  /** The append that entered the {@link Inbox} just before this one. */
  @Nullable PendingAppend before;

  PendingAppend(byte[] payload, long endNanos) {
    this.payload = payload;
    this.endNanos = endNanos;
  }

  byte[] payload() {
    return payload;
  }

  /** The deadline, in terms of {@link System#nanoTime}. */
  long endNanos() {
    return endNanos;
  }
}
