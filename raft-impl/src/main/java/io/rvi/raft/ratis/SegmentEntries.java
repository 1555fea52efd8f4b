package io.rvi.raft.ratis;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for Ratis's cache of one segment. After a miss, Ratis would load the whole segment, so
 * this map reads a missing entry from the file itself. Thread-safe.
 */
final class SegmentEntries extends AbstractMap<TermIndex, LogEntryProto> {
  private final Map<TermIndex, LogEntryProto> inMemory = new ConcurrentHashMap<>();
  private final LogEntries log;
  private final Segment segment;

  SegmentEntries(LogEntries log, Segment segment) {
    this.log = log;
    this.segment = segment;
  }

  @Nullable LogEntryProto cached(TermIndex key) {
    return inMemory.get(key);
  }

  @Override
  public @Nullable LogEntryProto get(Object key) {
    LogEntryProto entry = inMemory.get(key);
    return entry != null ? entry : log.missed((TermIndex) key);
  }

  /**
   * Keeps a new entry. Ratis also passes every entry of a segment that it scans because {@link
   * #get} has failed, and those are dropped.
   */
  @Override
  public @Nullable LogEntryProto put(TermIndex key, LogEntryProto entry) {
    if (log.isAppendingTo(segment) && segment.position(key.getIndex()).isEmpty()) {
      inMemory.put(key, entry);
      log.appended(new EntryCache.Slot(inMemory, key, entry.getSerializedSize()));
    }
    return null;
  }

  @Override
  public @Nullable LogEntryProto remove(Object key) {
    return inMemory.remove(key);
  }

  @Override
  public Set<Entry<TermIndex, LogEntryProto>> entrySet() {
    return inMemory.entrySet();
  }
}
