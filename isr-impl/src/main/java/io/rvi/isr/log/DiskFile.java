package io.rvi.isr.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** An open file. {@link #force} may run in one thread while another writes. */
public interface DiskFile extends Closeable {
  /**
   * Writes all remaining bytes of a buffer at a position in the file.
   *
   * @param bytes the data; its position advances to its limit
   * @param position 0 or more; a write beyond the end of the file fills the gap with zeros
   */
  void write(ByteBuffer bytes, long position) throws IOException;

  /**
   * Reads from a position in the file until the buffer is full or the file ends.
   *
   * @param target the destination; its position advances past the bytes read
   * @param position 0 or more
   * @return the number of bytes read, which is 0 at or beyond the end of the file
   */
  int read(ByteBuffer target, long position) throws IOException;

  /** Makes all writes and truncations that preceded the call durable (fsync). */
  void force() throws IOException;

  /** Truncates the file to a size that does not exceed its current size. */
  void truncate(long size) throws IOException;

  /** The file's size in bytes. */
  long size() throws IOException;
}
