package io.rvi.isr.wire;

/** A peer sent bytes that violate the protocol. The receiver closes the connection. */
final class WireFormatException extends Exception {
  WireFormatException(String message) {
    super(message, null, false, false);
  }
}
