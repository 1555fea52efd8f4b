package io.rvi.isr.log;

import io.rvi.isr.batch.BatchBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** Reads and writes the header of a segment file. The package documentation gives the format. */
final class SegmentHeader {
  static final int BYTES = 32;

  /** The magic number as ASCII text. It is the same in all versions. */
  static final String FIRST_BYTES = "RVSG";

  private static final int MAGIC = 0x52565347;
  private static final int VERSION = 1;
  private static final int AT_VERSION = 4;
  private static final int AT_BASE_OFFSET = 8;
  private static final int AT_CRC = 28;
  private static final int WINDOW_BYTES = 64 << 10;

  private SegmentHeader() {}

  /** The condition of a segment's header. */
  enum State {
    /** The header is valid. */
    GOOD,
    /** The file is empty or all zeros: it was created, and perhaps allocated, but not written. */
    BLANK,
    /**
     * The header is invalid. It can be rewritten, because the file name contains the base offset.
     */
    UNREADABLE
  }

  static void write(DiskFile file, long baseOffset) throws IOException {
    ByteBuffer header = ByteBuffer.allocate(BYTES);
    header.putInt(MAGIC).putInt(VERSION).putLong(baseOffset).position(0);
    header.putInt(AT_CRC, crc(header));
    file.write(header, 0);
  }

  static State read(DiskFile file, Path path, long baseOffset) throws IOException {
    ByteBuffer header = ByteBuffer.allocate(BYTES);
    int read = file.read(header, 0);
    boolean blank = true;
    for (int i = 0; i < read; i++) {
      blank &= header.get(i) == 0;
    }
    if (blank) {
      // If the header is all zeros but the file contains other data, the cause is either damage or
      // a sector lost in a power failure. The batches after the header may be intact.
      return isZeroFrom(file, read) ? State.BLANK : State.UNREADABLE;
    }
    if (read < BYTES || header.getInt(0) != MAGIC || header.getInt(AT_CRC) != crc(header)) {
      return State.UNREADABLE;
    }
    if (header.getInt(AT_VERSION) > VERSION) {
      throw new LogFailure(
          LogFailure.Kind.NEWER_FORMAT,
          path
              + " has format version "
              + header.getInt(AT_VERSION)
              + ", this software reads up to version "
              + VERSION
              + "; start it with the software that wrote it, or a later one",
          null);
    }
    return header.getLong(AT_BASE_OFFSET) == baseOffset ? State.GOOD : State.UNREADABLE;
  }

  private static boolean isZeroFrom(DiskFile file, long position) throws IOException {
    ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES);
    long at = position;
    for (int read = file.read(window, at); read > 0; read = file.read(window.clear(), at)) {
      if (!BatchBytes.isZero(window, 0, read)) {
        return false;
      }
      at += read;
    }
    return true;
  }

  private static int crc(ByteBuffer header) {
    CRC32C crc = new CRC32C();
    crc.update(header.slice(0, AT_CRC));
    return (int) crc.getValue();
  }
}
