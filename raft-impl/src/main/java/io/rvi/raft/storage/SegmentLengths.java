package io.rvi.raft.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;

/**
 * Checks that a closed segment is complete by following its entries' length fields and skipping
 * their contents.
 *
 * <p>Ratis treats an entry that extends past the end of its file as the end of the log, not as
 * corruption. Ratis does detect checksum errors, so this class does not look for them.
 */
final class SegmentLengths {
  /** The read size. One read covers the length fields of several short entries. */
  private static final int WINDOW_BYTES = 8 << 10;

  private final FileChannel channel;
  private final long fileBytes;
  private final ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES).limit(0);
  private long windowStart;

  private SegmentLengths(FileChannel channel) throws IOException {
    this.channel = channel;
    this.fileBytes = channel.size();
  }

  /**
   * Whether a closed segment has as many entries as its name says. Like Ratis, this ignores any
   * bytes after them.
   *
   * @param lastIndex the last index in the file's name
   * @throws IOException if the file cannot be read
   */
  static boolean areComplete(SegmentFile file, long lastIndex) throws IOException {
    try (FileChannel channel = FileChannel.open(file.path(), StandardOpenOption.READ)) {
      return new SegmentLengths(channel).hold(lastIndex - file.firstIndex() + 1);
    }
  }

  private boolean hold(long entries) throws IOException {
    if (!beginsWithHeader()) {
      return false;
    }
    long position = SegmentScanner.HEADER.length;
    for (long i = 0; i < entries; i++) {
      load(position, EntryFrame.LENGTH_BYTES_MAX);
      int start = (int) (position - windowStart);
      Optional<EntryFrame> frame = EntryFrame.at(window.array(), start, window.limit());
      if (frame.isEmpty()) {
        return false;
      }
      position += frame.get().end() - start;
      if (position > fileBytes) {
        return false;
      }
    }
    return true;
  }

  private boolean beginsWithHeader() throws IOException {
    int length = SegmentScanner.HEADER.length;
    load(0, length);
    return window.limit() >= length
        && Arrays.equals(SegmentScanner.HEADER, 0, length, window.array(), 0, length);
  }

  /** Loads a byte range into the window, or as much of it as the file has. */
  private void load(long position, int bytes) throws IOException {
    long end = Math.min(fileBytes, position + bytes);
    if (position >= windowStart && end <= windowStart + window.limit()) {
      return;
    }
    window.clear();
    while (window.hasRemaining() && channel.read(window, position + window.position()) > 0) {
      // A read may return fewer bytes than requested.
    }
    window.flip();
    windowStart = position;
  }
}
