package io.rvi.raft.ratis;

import java.io.File;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.jspecify.annotations.Nullable;

/** A view of Ratis's hidden record of one log segment. No method touches the disk. */
record Segment(LogSegment hidden) {
  private static final Members RATIS = Members.get();

  /** Returns the segment that an index falls into, or null if there is none. */
  static @Nullable Segment at(RaftLog log, long index) {
    LogSegment found = RATIS.findSegment.call(RATIS.logCache.get(log), index);
    return found == null ? null : new Segment(found);
  }

  /** Returns the closed segments, oldest first. Takes no lock. */
  static Stream<Segment> closed(RaftLog log) {
    return ((List<?>) RATIS.segmentList.get(RATIS.closedSegments.get(RATIS.logCache.get(log))))
        .stream().map(segment -> new Segment((LogSegment) segment));
  }

  /** Returns the number of entries in the segment that has the most. Takes no lock. */
  static long entriesMax(RaftLog log) {
    LogSegment open = RATIS.openSegment.getOrNull(RATIS.logCache.get(log));
    return Stream.concat(Stream.ofNullable(open).map(Segment::new), closed(log))
        .mapToLong(Segment::entries)
        .max()
        .orElse(0);
  }

  /** Whether any of the entries is in memory. */
  boolean hasCache() {
    return Boolean.TRUE.equals(RATIS.hasCache.call(hidden));
  }

  /** Returns an entry if it is in memory. */
  @Nullable LogEntryProto cached(TermIndex entry) {
    return RATIS.cachedEntry.call(hidden, entry);
  }

  /** Returns the position of an entry in the file, or empty if the segment has no such entry. */
  OptionalLong position(long index) {
    Object record = RATIS.findRecord.call(hidden, index);
    return record == null
        ? OptionalLong.empty()
        : OptionalLong.of(RATIS.recordPosition.get(record));
  }

  boolean contains(long index) {
    return RATIS.startIndex.get(hidden) <= index && index <= lastIndex();
  }

  boolean isEmpty() {
    return entries() <= 0;
  }

  private long entries() {
    return lastIndex() - RATIS.startIndex.get(hidden) + 1;
  }

  long lastIndex() {
    return RATIS.endIndex.get(hidden);
  }

  long bytes() {
    return RATIS.fileBytes.get(hidden);
  }

  /** The file has this name only once the log's writer has caught up with a roll or truncation. */
  File file() {
    return Objects.requireNonNull(RATIS.file.call(hidden));
  }

  void evict() {
    RATIS.evict.call(hidden);
  }
}
