package io.rvi.isr.log;

import io.rvi.isr.batch.BatchBytes;
import io.rvi.isr.batch.BatchException;
import io.rvi.isr.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Locale;

/**
 * One file of a log, which holds contiguous batches starting at its base offset. Only the log's
 * owner thread uses it, except that {@link #force} also runs on pool threads.
 */
final class Segment {
  static final String SUFFIX = ".log";

  /**
   * The size of the buffer for reading batch headers. It is large enough for one read to cover all
   * headers between two index entries at the default index interval.
   */
  private static final int WALK_BYTES = 8 << 10;

  private final Path path;
  private final long baseOffset;
  private final DiskFile file;
  private SegmentIndex index;

  /**
   * The offset after the last record; {@code baseOffset <= endOffset}. It is rebuilt when the log
   * is opened.
   */
  private long endOffset;

  /** The file position after the last whole batch; at least {@code SegmentHeader.BYTES}. */
  private int bytes = SegmentHeader.BYTES;

  private long newestTimestampMs;

  /**
   * Whether the segment has been discarded. This is set before the file is closed, so that a flush
   * in flight can ignore the error that closing causes.
   */
  private volatile boolean discarded;

  Segment(Path path, long baseOffset, DiskFile file, int indexIntervalBytes) {
    this.path = path;
    this.baseOffset = baseOffset;
    this.endOffset = baseOffset;
    this.file = file;
    this.index = new SegmentIndex(indexIntervalBytes);
  }

  static String fileName(long baseOffset, String suffix) {
    return String.format(Locale.ROOT, "%020d%s", baseOffset, suffix);
  }

  Path path() {
    return path;
  }

  long baseOffset() {
    return baseOffset;
  }

  long endOffset() {
    return endOffset;
  }

  int bytes() {
    return bytes;
  }

  long newestTimestampMs() {
    return newestTimestampMs;
  }

  DiskFile file() {
    return file;
  }

  SegmentIndex index() {
    return index;
  }

  /** Adopts the state that was read from the index file. */
  void restore(SegmentIndex restored, long restoredEnd, int restoredBytes, long timestampMs) {
    index = restored;
    endOffset = restoredEnd;
    bytes = restoredBytes;
    newestTimestampMs = timestampMs;
  }

  boolean isEmpty() {
    return endOffset == baseOffset;
  }

  /**
   * Writes batches after the last one. The caller must then call {@link #note} for each of them.
   */
  void write(ByteBuffer batches) throws IOException {
    file.write(batches, bytes);
  }

  /** Advances the segment's end and index past the next batch. */
  void note(BatchHeader header) {
    index.note((int) (header.baseOffset() - baseOffset), bytes);
    bytes += header.bytes();
    endOffset = header.nextOffset();
    newestTimestampMs = Math.max(newestTimestampMs, header.timestampMs());
  }

  /**
   * Locates batches, starting with the one that contains {@code from}.
   *
   * @param from {@code baseOffset <= from < endOffset}
   * @param upTo the offset at or before which all returned batches end
   * @param bytesMax the size limit, which only the first batch may exceed
   */
  LogSlice find(long from, long upTo, int bytesMax) throws LogFailure {
    Walk walk = new Walk(Math.max(0, index.floorByOffset((int) (from - baseOffset))));
    BatchHeader first = walk.seek(from);
    int start = walk.position();
    if (first.nextOffset() > upTo) {
      return LogSlice.unchecked(this, start, 0, from, from);
    }
    long limit = (long) start + Math.max(bytesMax, first.bytes());
    if (bytes <= limit && endOffset <= upTo) {
      return LogSlice.unchecked(this, start, bytes - start, first.baseOffset(), endOffset);
    }
    int boundary =
        Math.min(
            index.floorByPosition(limit),
            index.floorByOffset((int) Math.min(Integer.MAX_VALUE, upTo - baseOffset)));
    if (boundary >= 0 && index.position(boundary) > start) {
      int end = index.position(boundary);
      long nextOffset = baseOffset + index.offsetDelta(boundary);
      return LogSlice.unchecked(this, start, end - start, first.baseOffset(), nextOffset);
    }
    return walk.slice(first.baseOffset(), limit, upTo);
  }

  /**
   * Returns the file position of the batch that contains an offset. The offset must be below the
   * segment's end offset.
   */
  int positionOf(long offset) throws LogFailure {
    Walk walk = new Walk(Math.max(0, index.floorByOffset((int) (offset - baseOffset))));
    walk.seek(offset);
    return walk.position();
  }

  /**
   * Returns the base offset of the batch that contains an offset. The offset must be below the
   * segment's end offset.
   */
  long batchStart(long offset) throws LogFailure {
    Walk walk = new Walk(Math.max(0, index.floorByOffset((int) (offset - baseOffset))));
    return walk.seek(offset).baseOffset();
  }

  /** Truncates the file and the index at a position, and sets the end offset to {@code offset}. */
  void truncate(int position, long offset) throws IOException {
    file.truncate(position);
    index.truncate(position);
    bytes = position;
    endOffset = offset;
  }

  /** Fsyncs the file. It may be called from a pool thread. */
  void force() throws IOException {
    try {
      file.force();
    } catch (IOException e) {
      if (!discarded) {
        throw e;
      }
    }
  }

  void discard() throws IOException {
    discarded = true;
    file.close();
  }

  /** Closes the file after a failed open or create, and returns the failure for rethrowing. */
  IOException discardAfter(IOException failure) {
    try {
      discard();
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
    return failure;
  }

  private LogFailure damaged(int position, long offset, String what) {
    return new LogFailure(
        LogFailure.Kind.DAMAGED, new Damage(path, position, offset, what).toString(), null);
  }

  /** A cursor that moves from batch to batch by reading only their headers. */
  private final class Walk {
    private final ByteBuffer window = ByteBuffer.allocate(WALK_BYTES);
    private int windowStart;
    private int position;

    Walk(int entry) {
      position = index.size() == 0 ? SegmentHeader.BYTES : index.position(entry);
      window.limit(0);
    }

    int position() {
      return position;
    }

    BatchHeader seek(long offset) throws LogFailure {
      BatchHeader header = current(offset);
      while (header.nextOffset() <= offset) {
        position += header.bytes();
        header = current(offset);
      }
      return header;
    }

    LogSlice slice(long fromOffset, long limit, long upTo) throws LogFailure {
      int start = position;
      long nextOffset = fromOffset;
      while (position < bytes) {
        BatchHeader header = current(nextOffset);
        if (header.nextOffset() > upTo || position + (long) header.bytes() > limit) {
          break;
        }
        position += header.bytes();
        nextOffset = header.nextOffset();
      }
      return LogSlice.unchecked(Segment.this, start, position - start, fromOffset, nextOffset);
    }

    private BatchHeader current(long wanted) throws LogFailure {
      try {
        int relative = position - windowStart;
        if (relative < 0 || relative + BatchBytes.HEADER_BYTES > window.limit()) {
          window.clear().limit(Math.min(WALK_BYTES, bytes - position));
          file.read(window, position);
          window.flip();
          windowStart = position;
          relative = 0;
        }
        return BatchBytes.header(window, relative);
      } catch (BatchException e) {
        throw damaged(position, wanted, e.fault().words());
      } catch (IOException e) {
        throw new LogFailure(
            LogFailure.Kind.DISK, "cannot read " + path + ": " + e.getMessage(), e);
      }
    }
  }
}
