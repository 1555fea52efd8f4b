package io.rvi.raft.ratis;

import io.rvi.raft.storage.SegmentFile;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentNavigableMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.jspecify.annotations.Nullable;

/** A view of Ratis's hidden record of one log segment. Only {@link #open} touches the disk. */
record Segment(LogSegment hidden) {
  private static final Members RATIS = Members.get();

  /** Returns the segment that an index falls into, or null if there is none. */
  static @Nullable Segment at(RaftLog log, long index) {
    LogSegment found = RATIS.findSegment.call(RATIS.logCache.get(log), index);
    return found == null ? null : new Segment(found);
  }

  /** Returns the segment that takes the next entries, or null if a new one must begin. */
  static @Nullable Segment inProgress(RaftLog log) {
    LogSegment found = RATIS.openSegment.getOrNull(RATIS.logCache.get(log));
    return found == null ? null : new Segment(found);
  }

  /** Returns an entry if it is in memory. */
  @Nullable LogEntryProto cached(TermIndex entry) {
    return entries() instanceof SegmentEntries own ? own.cached(entry) : null;
  }

  Object entries() {
    return RATIS.entryCache.get(hidden);
  }

  void replaceEntries(Map<TermIndex, LogEntryProto> entries) {
    RATIS.entryCache.set(hidden, entries);
  }

  @SuppressWarnings("unchecked") // Ratis's class of records is hidden.
  ConcurrentNavigableMap<Long, Object> records() {
    return (ConcurrentNavigableMap<Long, Object>) RATIS.recordMap.get(RATIS.records.get(hidden));
  }

  /**
   * Packs the index. The caller must hold the log's lock. A reader may finish its lookup in the
   * previous index, which stays whole.
   */
  void pack() {
    RATIS.recordMap.set(RATIS.records.get(hidden), PackedRecords.of(records()));
  }

  /** Returns the position of an entry in the file, or empty if the segment has no such entry. */
  OptionalLong position(long index) {
    Object record = records().get(index);
    return record == null
        ? OptionalLong.empty()
        : OptionalLong.of(RATIS.recordPosition.get(record));
  }

  long firstIndex() {
    return RATIS.startIndex.get(hidden);
  }

  /** Opens the file for reading, even if the writer has yet to rename it after a roll or a cut. */
  RandomAccessFile open() throws IOException {
    File file = Objects.requireNonNull(RATIS.file.call(hidden));
    try {
      return new RandomAccessFile(file, "r");
    } catch (FileNotFoundException notRenamed) {
      for (SegmentFile other : SegmentFile.of(file.getParentFile().getParentFile().toPath())) {
        if (other.firstIndex() == firstIndex()) {
          return new RandomAccessFile(other.path().toFile(), "r");
        }
      }
      throw notRenamed;
    }
  }
}
