package io.rvi.isr.log;

import java.util.ArrayDeque;

/**
 * Tracks the offset up to which a log is durable. Each flush captures the log end offset when it
 * starts and raises the durable offset to that value when it completes. A truncation in between
 * lowers the captured offset, so that records appended after the truncation are never mistaken for
 * flushed ones.
 */
final class DurableOffset {
  private final ArrayDeque<Capture> captures = new ArrayDeque<>();

  /** The durable offset, which never exceeds the log end offset. */
  private long value;

  DurableOffset(long value) {
    this.value = value;
  }

  /** The offset up to which one flush makes the log durable. */
  static final class Capture {
    private long endOffset;

    Capture(long endOffset) {
      this.endOffset = endOffset;
    }

    /** Sets the captured offset to the current log end when a queued flush starts. */
    void raise(long laterEndOffset) {
      endOffset = laterEndOffset;
    }
  }

  long value() {
    return value;
  }

  Capture capture(long endOffset) {
    Capture capture = new Capture(endOffset);
    captures.add(capture);
    return capture;
  }

  void flushed(Capture capture) {
    captures.remove(capture);
    value = Math.max(value, capture.endOffset);
  }

  /**
   * Records that the log has been durably reset to an offset. Flushes that are already in flight do
   * not cover the records appended after the reset.
   */
  void beganAt(long offset) {
    truncated(offset);
    value = offset;
  }

  void truncated(long offset) {
    value = Math.min(value, offset);
    for (Capture capture : captures) {
      capture.endOffset = Math.min(capture.endOffset, offset);
    }
  }
}
