package io.rvi.raft.storage;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The position of one entry in a log file. A frame consists of the entry's length as a varint, the
 * entry, and a CRC32C of both. Only the length has been read, so the frame may extend past the end
 * of the file. In all methods, {@code bytes} is the file's content.
 *
 * @param start the position of the length
 * @param body the position of the entry; {@code start + 1 <= body <= start + 5}
 * @param length the size of the entry, 1 or more
 */
public record EntryFrame(int start, int body, int length) {
  public static final int CHECKSUM_BYTES = 4;
  public static final int LENGTH_BYTES_MAX = 5;

  /**
   * Reads the frame at {@code start}. Returns empty if the bytes there are not a valid length in
   * Ratis's encoding.
   *
   * @param end the exclusive limit of the bytes that may be read
   */
  public static Optional<EntryFrame> at(byte[] bytes, int start, int end) {
    long length = 0;
    int stop = Math.min(end, start + LENGTH_BYTES_MAX);
    for (int at = start; at < stop; at++) {
      length |= (bytes[at] & 0x7fL) << (7 * (at - start));
      if (bytes[at] >= 0) {
        // The last byte of a valid length is never 0, because the length would then be 0 or would
        // fit in fewer bytes.
        return bytes[at] > 0 && length <= Integer.MAX_VALUE
            ? Optional.of(new EntryFrame(start, at + 1, (int) length))
            : Optional.empty();
      }
    }
    return Optional.empty();
  }

  /**
   * Whether the bytes from {@code start} to {@code end} could be an incomplete varint length.
   *
   * @param end the position after the last byte that was written
   */
  public static boolean isLengthUnfinished(byte[] bytes, int start, int end) {
    for (int at = start; at < end; at++) {
      if (bytes[at] >= 0) {
        return false;
      }
    }
    return end - start < LENGTH_BYTES_MAX;
  }

  /** The position of the next frame. It is past the end of the file if this frame is incomplete. */
  public long end() {
    return (long) body + length + CHECKSUM_BYTES;
  }

  /** Whether the frame is complete and its checksum is valid. */
  public boolean isWhole(byte[] bytes) {
    return end() <= bytes.length
        && checksum(bytes) == ByteBuffer.wrap(bytes).getInt((int) end() - CHECKSUM_BYTES);
  }

  /**
   * Whether the frame could be the start of an entry whose write was interrupted.
   *
   * @param written the position after the last non-zero byte
   */
  public boolean isUnfinished(byte[] bytes, int written) {
    long checksumAt = end() - CHECKSUM_BYTES;
    if (written <= checksumAt) {
      return true;
    }
    if (written >= end()) {
      return false;
    }
    // The entry is complete but its checksum is only partly written. The checksum bytes that were
    // written must be correct.
    byte[] right = ByteBuffer.allocate(CHECKSUM_BYTES).putInt(checksum(bytes)).array();
    int from = (int) checksumAt;
    return Arrays.equals(right, 0, written - from, bytes, from, written);
  }

  private int checksum(byte[] bytes) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes, start, body + length - start);
    return (int) checksum.getValue();
  }
}
