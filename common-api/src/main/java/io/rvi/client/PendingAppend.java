package io.rvi.client;

import io.rvi.api.Appended;
import org.jspecify.annotations.Nullable;

/** A pending append. The same object is the caller's future and contains the data to send. */
final class PendingAppend extends ClientFuture<Appended> {
  private static final byte[] TAKEN = {};

  private final long endNanos;
  private byte[] payload;

  /** The append that entered the {@link Inbox} just before this one. */
  @Nullable PendingAppend before;

  PendingAppend(Loop loop, byte[] payload, long endNanos) {
    super(loop);
    this.payload = payload;
    this.endNanos = endNanos;
  }

  /** The size of the payload, or 0 once it has been taken. */
  int payloadBytes() {
    return payload.length;
  }

  /** Removes the payload, so that a caller who keeps the future does not keep the record too. */
  byte[] takePayload() {
    byte[] taken = payload;
    payload = TAKEN;
    return taken;
  }

  long endNanos() {
    return endNanos;
  }
}
