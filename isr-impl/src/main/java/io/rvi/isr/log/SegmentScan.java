package io.rvi.isr.log;

import io.rvi.isr.batch.BatchBytes;
import io.rvi.isr.batch.BatchException;
import io.rvi.isr.batch.BatchFault;
import io.rvi.isr.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and validates a segment file batch by batch, from its start up to its end or the first
 * invalid batch. The scan rebuilds the segment's end offset and index.
 */
final class SegmentScan {
  private static final int WINDOW_BYTES = 1 << 20;

  /** The unit in which a power loss can leave data unwritten. */
  private static final int SECTOR_BYTES = 512;

  /**
   * How far past the start of a bad batch to search for a hole (a sector of zeros left by a power
   * loss). This is a few pages.
   */
  private static final int HOLE_BYTES_LOOK = 16 << 10;

  private final Segment segment;
  private final long fileBytes;
  private ByteBuffer window;
  private long windowStart;

  /** Why the scan stopped before the end of the file, or null if it reached the end. */
  private @Nullable BatchFault fault;

  SegmentScan(Segment segment) throws IOException {
    this.segment = segment;
    this.fileBytes = segment.file().size();
    this.window =
        ByteBuffer.allocateDirect(
            (int) Math.max(BatchBytes.HEADER_BYTES, Math.min(fileBytes, WINDOW_BYTES)));
    window.limit(0);
  }

  /** Runs the scan and passes the header of each intact batch to {@code eachBatch}. */
  void run(Consumer<BatchHeader> eachBatch) throws IOException {
    while (segment.bytes() < fileBytes && fault == null) {
      try {
        BatchHeader header = batchAt(segment.bytes());
        if (header.baseOffset() != segment.endOffset()) {
          throw new UnexpectedOffset();
        }
        segment.note(header);
        eachBatch.accept(header);
      } catch (BatchException e) {
        fault = e.fault();
      } catch (UnexpectedOffset e) {
        fault = BatchFault.FIELD;
      }
    }
  }

  /** Signals an intact batch whose base offset is not the expected one. */
  private static final class UnexpectedOffset extends Exception {
    UnexpectedOffset() {
      super("", null, false, false);
    }
  }

  @Nullable BatchFault fault() {
    return fault;
  }

  long fileBytes() {
    return fileBytes;
  }

  private BatchHeader batchAt(long position) throws IOException, BatchException {
    ensure(position, BatchBytes.HEADER_BYTES);
    int at = (int) (position - windowStart);
    BatchHeader header = BatchBytes.header(window, at);
    if (position + header.bytes() > fileBytes) {
      throw new BatchException(BatchFault.SHORT);
    }
    ensure(position, header.bytes());
    return BatchBytes.checked(window, (int) (position - windowStart));
  }

  /**
   * Loads a byte range of the file into the read buffer. If the file ends within the range, loads
   * the part that exists.
   */
  private void ensure(long position, int bytes) throws IOException {
    long end = Math.min(fileBytes, position + bytes);
    if (position >= windowStart && end <= windowStart + window.limit()) {
      return;
    }
    if (bytes > window.capacity()) {
      window = ByteBuffer.allocateDirect(bytes);
    }
    window.clear();
    segment.file().read(window, position);
    window.flip();
    windowStart = position;
  }

  /** Whether only zeros follow the last intact batch, which means that the space is unwritten. */
  boolean onlyZerosFollow() throws IOException {
    long position = segment.bytes();
    while (position < fileBytes) {
      int bytes = (int) Math.min(WINDOW_BYTES, fileBytes - position);
      ensure(position, bytes);
      if (!BatchBytes.isZero(window, (int) (position - windowStart), bytes)) {
        return false;
      }
      position += bytes;
    }
    return true;
  }

  /**
   * Whether the rest of the file contains an intact batch whose base offset is at or beyond the
   * segment's end offset.
   */
  boolean laterBatchFollows() throws IOException {
    for (long position = segment.bytes() + 1L;
        position + BatchBytes.HEADER_BYTES <= fileBytes;
        position++) {
      ensure(position, BatchBytes.HEADER_BYTES);
      if (window.get((int) (position - windowStart)) == 'R' && isLaterBatch(position)) {
        return true;
      }
    }
    return false;
  }

  private boolean isLaterBatch(long position) throws IOException {
    try {
      return batchAt(position).baseOffset() >= segment.endOffset();
    } catch (BatchException e) {
      return false;
    }
  }

  /**
   * Whether a hole of zeros explains the first bad batch. There is a hole if the batch starts with
   * zeros up to a sector boundary, or if a whole sector of zeros follows shortly after the batch's
   * start. A power loss leaves such a hole if later sectors had reached the disk but earlier ones
   * had not.
   */
  boolean holeExplains() throws IOException {
    long first = (segment.bytes() + SECTOR_BYTES - 1L) / SECTOR_BYTES * SECTOR_BYTES;
    if (zeros(segment.bytes(), first)) {
      return true;
    }
    long end = Math.min(fileBytes, first + HOLE_BYTES_LOOK);
    for (long at = first; at < end; at += SECTOR_BYTES) {
      if (zeros(at, Math.min(fileBytes, at + SECTOR_BYTES))) {
        return true;
      }
    }
    return false;
  }

  private boolean zeros(long from, long to) throws IOException {
    ensure(from, (int) (to - from));
    return to > from
        && to <= fileBytes
        && BatchBytes.isZero(window, (int) (from - windowStart), (int) (to - from));
  }
}
