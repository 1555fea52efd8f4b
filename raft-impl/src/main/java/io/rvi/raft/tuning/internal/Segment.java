package io.rvi.raft.tuning.internal;

import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/** A view of Ratis's hidden record of one log segment. No method touches the disk. */
record Segment(Object hidden) {
  private static final String LOG = "raftlog.segmented.SegmentedRaftLog";
  private static final String SEGMENT = "raftlog.segmented.LogSegment";

  private static final Field CACHE = Members.field(LOG, "cache");
  private static final Field CLOSED = Members.field(LOG + "Cache", "closedSegments");
  private static final Field LIST = Members.field(LOG + "Cache$LogSegmentList", "segments");
  private static final Method FIND = Members.method(LOG + "Cache", "getSegment", long.class);
  private static final Method ENTRY = Members.method(SEGMENT, "getEntryFromCache", TermIndex.class);
  private static final Method RECORD = Members.method(SEGMENT, "getLogRecord", long.class);
  private static final Field OFFSET = Members.field(SEGMENT + "$LogRecord", "offset");
  private static final Field START = Members.field(SEGMENT, "startIndex");
  private static final Field END = Members.field(SEGMENT, "endIndex");
  private static final Field BYTES = Members.field(SEGMENT, "totalFileSize");
  private static final Method FILE = Members.method(SEGMENT, "getFile");
  private static final Method HAS_CACHE = Members.method(SEGMENT, "hasCache");
  private static final Method EVICT = Members.method(SEGMENT, "evictCache");

  /** Returns the segment that an index falls into, or null if there is none. */
  static @Nullable Segment at(RaftLog log, long index) {
    Object found = Members.call(FIND, Members.get(CACHE, log), index);
    return found == null ? null : new Segment(found);
  }

  /** Returns the closed segments that have entries in memory, oldest first. */
  static List<Segment> closedAndCached(RaftLog log) {
    return ((List<?>) Members.get(LIST, Members.get(CLOSED, Members.get(CACHE, log))))
        .stream()
            .filter(segment -> Boolean.TRUE.equals(Members.call(HAS_CACHE, segment)))
            .map(Segment::new)
            .toList();
  }

  /** Returns an entry if it is in memory. */
  @Nullable LogEntryProto cached(TermIndex entry) {
    return (LogEntryProto) Members.call(ENTRY, hidden, entry);
  }

  /** Returns the position of an entry in the file, or empty if the segment has no such entry. */
  OptionalLong position(long index) {
    Object record = Members.call(RECORD, hidden, index);
    return record == null
        ? OptionalLong.empty()
        : OptionalLong.of((Long) Members.get(OFFSET, record));
  }

  boolean contains(long index) {
    return (Long) Members.get(START, hidden) <= index && index <= lastIndex();
  }

  boolean isEmpty() {
    return lastIndex() < (Long) Members.get(START, hidden);
  }

  long lastIndex() {
    return (Long) Members.get(END, hidden);
  }

  long bytes() {
    return (Long) Members.get(BYTES, hidden);
  }

  /** The file has this name only once the log's writer has caught up with a roll or truncation. */
  File file() {
    return (File) Objects.requireNonNull(Members.call(FILE, hidden));
  }

  void evict() {
    Members.call(EVICT, hidden);
  }
}
