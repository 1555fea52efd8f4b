package io.rvi.isr.log;

import io.rvi.isr.batch.BatchBytes;
import io.rvi.isr.batch.BatchException;
import java.nio.ByteBuffer;

/** Validates batches that were read from disk before they are used. */
final class SliceCheck {
  private SliceCheck() {}

  /**
   * Checks that a buffer holds whole, intact batches at the offsets of a slice.
   *
   * @param bytes the data that was read for the slice, from position to limit
   */
  static void check(LogSlice slice, ByteBuffer bytes) throws LogFailure {
    int start = bytes.position();
    int at = start;
    long offset = slice.fromOffset();
    while (at < bytes.limit()) {
      try {
        var header = BatchBytes.checked(bytes, at);
        if (header.baseOffset() != offset) {
          throw damaged(slice, at - start, offset, "a batch has an unexpected offset");
        }
        offset = header.nextOffset();
        at += header.bytes();
      } catch (BatchException e) {
        throw damaged(slice, at - start, offset, e.fault().words());
      }
    }
  }

  private static LogFailure damaged(LogSlice slice, int relative, long offset, String what) {
    Damage damage =
        new Damage(slice.segment().path(), slice.position() + (long) relative, offset, what);
    return new LogFailure(LogFailure.Kind.DAMAGED, damage.toString(), null);
  }
}
