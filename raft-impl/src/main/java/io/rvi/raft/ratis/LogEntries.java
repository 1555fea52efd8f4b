package io.rvi.raft.ratis;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.jspecify.annotations.Nullable;

/**
 * Decides which entries of one log are in memory. An entry stays until it is written, and then
 * belongs to the node's {@link EntryCache}. Thread-safe.
 */
final class LogEntries {
  private final RaftLogBase log;
  private final EntryCache cache;

  /** In the order of the appends. Only the log's writer removes elements. */
  private final Queue<EntryCache.Slot> unwritten = new ConcurrentLinkedQueue<>();

  private volatile List<LogEntryProto> pinned = List.of();

  /** Holds the block of the file that a replay reads next, while nobody is reading. */
  private final AtomicReference<@Nullable EntryReader> idleReader = new AtomicReference<>();

  LogEntries(RaftLogBase log, EntryCache cache) {
    this.log = log;
    this.cache = cache;
  }

  /**
   * Takes over a segment's index and entries, unless that has been done. The segment must be new or
   * just loaded, so that its file has all its entries. The caller must keep out changes to the log.
   */
  void adopt(Segment segment) {
    if (!(segment.entries() instanceof SegmentEntries)) {
      segment.pack();
      segment.replaceEntries(new SegmentEntries(this, segment));
    }
  }

  boolean isAppendingTo(Segment segment) {
    return log.hasWriteLock() && segment.equals(Segment.inProgress(log));
  }

  void appended(EntryCache.Slot entry) {
    unwritten.add(entry);
  }

  /**
   * Lets the cache evict the entries up to the flush index.
   *
   * @param isTruncating whether a truncation is queued. The flush index then still counts the
   *     entries that it will remove, and says nothing of those that replace them.
   */
  void written(BooleanSupplier isTruncating) {
    // An entry that follows a truncation is added after the truncation is queued, so the order of
    // these checks matters.
    for (EntryCache.Slot next; (next = unwritten.peek()) != null; unwritten.remove()) {
      if (!next.entries().containsKey(next.key())) {
        continue; // It has been truncated.
      }
      if (isTruncating.getAsBoolean() || next.key().getIndex() > log.getFlushIndex()) {
        return;
      }
      cache.add(next);
    }
  }

  /**
   * Runs an action for which Ratis finds a range of entries without reading the disk. Calls must
   * not overlap.
   *
   * @return false if some entry is not in memory, in which case the action has not run
   */
  boolean whileInMemory(long first, long last, Runnable action) {
    EntryReader memory = new EntryReader(log);
    List<LogEntryProto> entries = new ArrayList<>();
    for (long index = first; index <= last; index++) {
      LogEntryProto entry = memory.cached(index);
      if (entry == null) {
        return false;
      }
      entries.add(entry);
    }
    pinned = entries;
    try {
      action.run();
      return true;
    } finally {
      pinned = List.of();
    }
  }

  /** Returns an entry that is not cached, or null if it cannot be read. May block on the disk. */
  @Nullable LogEntryProto missed(TermIndex key) {
    for (LogEntryProto entry : pinned) {
      if (TermIndex.valueOf(entry).equals(key)) {
        return entry;
      }
    }
    EntryReader idle = idleReader.getAndSet(null);
    EntryReader reader = idle != null ? idle : new EntryReader(log);
    LogEntryProto entry = reader.stored(key.getIndex());
    idleReader.set(reader);
    return entry;
  }

  /** Frees the block that was last read. */
  void endReplay() {
    idleReader.set(null);
  }
}
