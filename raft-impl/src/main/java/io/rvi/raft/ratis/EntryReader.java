package io.rvi.raft.ratis;

import io.rvi.raft.storage.EntryFrame;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Reads log entries from memory or from their files, and caches none. An instance serves one
 * operation, and is fastest for ascending indexes. Not thread-safe.
 */
public final class EntryReader {
  private static final int BLOCK_BYTES = 64 << 10;

  private final RaftLog log;

  /** The bytes that were last read. They begin at {@link #blockPosition} of {@link #source}. */
  private byte[] block = new byte[0];

  private long blockPosition;
  private @Nullable Segment source;

  public EntryReader(RaftLog log) {
    this.log = log;
  }

  /** Returns an entry if it is in memory. Does not block. */
  public @Nullable LogEntryProto cached(long index) {
    TermIndex wanted = log.getTermIndex(index);
    Segment segment = Segment.at(log, index);
    return wanted == null || segment == null ? null : segment.cached(wanted);
  }

  /** Returns what {@link RaftLog#get} would, and fails as it does. */
  public @Nullable LogEntryProto get(long index) throws RaftLogIOException {
    LogEntryProto entry = null;
    if (log instanceof SegmentedRaftLog) {
      entry = cached(index);
      entry = entry != null ? entry : stored(index);
    }
    // Ratis decides whether an entry that could not be read here is gone or damaged.
    return entry != null ? entry : log.get(index);
  }

  /** Reads an entry from its file, or returns null if that fails. */
  @Nullable LogEntryProto stored(long index) {
    LogEntryProto entry = attempt(index);
    if (entry == null) {
      // The block may be older than the entry, or the file may have been renamed just now.
      source = null;
      entry = attempt(index);
    }
    return entry;
  }

  private @Nullable LogEntryProto attempt(long index) {
    Segment segment = Segment.at(log, index);
    OptionalLong position = segment == null ? OptionalLong.empty() : segment.position(index);
    if (segment == null || position.isEmpty()) {
      return null;
    }
    try {
      Optional<EntryFrame> frame = frameAt(segment, position.getAsLong());
      if (frame.isEmpty() || !frame.get().isWhole(block)) {
        return null;
      }
      LogEntryProto entry =
          LogEntryProto.parser().parseFrom(block, frame.get().body(), frame.get().length());
      // A truncation can replace the entry at any time.
      return TermIndex.valueOf(entry).equals(log.getTermIndex(index)) ? entry : null;
    } catch (IOException unreadable) {
      return null;
    }
  }

  /** Makes the block hold the frame at a position, as far as the file does. */
  private Optional<EntryFrame> frameAt(Segment segment, long position) throws IOException {
    long start = position - blockPosition;
    Optional<EntryFrame> frame =
        segment.equals(source) && start >= 0 && start < block.length
            ? EntryFrame.at(block, (int) start, block.length)
            : Optional.empty();
    if (frame.isEmpty()) {
      load(segment, position, BLOCK_BYTES);
      frame = EntryFrame.at(block, 0, block.length);
    }
    if (frame.isEmpty() || frame.get().end() <= block.length) {
      return frame;
    }
    // Read a little of the next frame too, so that its length is known without another read.
    long bytes = frame.get().end() - frame.get().start() + EntryFrame.LENGTH_BYTES_MAX;
    load(segment, position, Math.max(bytes, BLOCK_BYTES));
    return EntryFrame.at(block, 0, block.length);
  }

  private void load(Segment segment, long position, long bytesMax) throws IOException {
    try (RandomAccessFile file = segment.open()) {
      byte[] bytes = new byte[(int) Math.max(0, Math.min(bytesMax, file.length() - position))];
      file.seek(position);
      file.readFully(bytes);
      block = bytes;
      blockPosition = position;
      source = segment;
    }
  }
}
