package io.rvi.isr.log;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A range of whole batches that has been located but not read. Truncation invalidates it. */
public final class LogSlice {
  private final Segment segment;
  private final int position;
  private final int bytes;
  private final long fromOffset;
  private final long nextOffset;

  /** Whether this process wrote the batches recently, in which case a read skips validation. */
  private final boolean fresh;

  /** Creates a slice of batches that this process wrote recently. */
  static LogSlice fresh(Segment segment, int position, int bytes, long from, long next) {
    return new LogSlice(segment, position, bytes, from, next, true);
  }

  /** Creates a slice whose batches must be validated when they are read. */
  static LogSlice unchecked(Segment segment, int position, int bytes, long from, long next) {
    return new LogSlice(segment, position, bytes, from, next, false);
  }

  private LogSlice(
      Segment segment, int position, int bytes, long fromOffset, long nextOffset, boolean fresh) {
    this.segment = segment;
    this.position = position;
    this.bytes = bytes;
    this.fromOffset = fromOffset;
    this.nextOffset = nextOffset;
    this.fresh = fresh;
  }

  /** The total size of the batches, or 0 if the slice is empty. */
  public int bytes() {
    return bytes;
  }

  /** The offset after the last record. It is undefined for an empty slice. */
  public long nextOffset() {
    return nextOffset;
  }

  /** The offset of the first record. It is undefined for an empty slice. */
  public long fromOffset() {
    return fromOffset;
  }

  /**
   * Reads the batches into {@code target} at its position. The batches are validated unless this
   * process wrote them recently.
   */
  void read(ByteBuffer target) throws IOException {
    int at = target.position();
    int limit = target.limit();
    target.limit(at + bytes);
    try {
      if (segment.file().read(target, position) < bytes) {
        throw new IOException(segment.path() + " ends unexpectedly");
      }
      if (!fresh) {
        SliceCheck.check(this, target.duplicate().position(at));
      }
    } finally {
      target.limit(limit);
    }
  }

  Segment segment() {
    return segment;
  }

  int position() {
    return position;
  }
}
