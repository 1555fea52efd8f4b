package io.rvi.isr.protocol.controller;

import io.rvi.isr.protocol.Nonce;

/**
 * Issues nonces for a controller's writes. A process never reuses a nonce number, even in a later
 * controller term.
 */
final class WriteCounter {
  private long epoch;
  private long last;

  void begin(long controllerEpoch) {
    epoch = controllerEpoch;
  }

  long epoch() {
    return epoch;
  }

  /** The nonce for the next write. Its number also serves as the write id. */
  Nonce next() {
    return new Nonce("c" + epoch, ++last);
  }
}
