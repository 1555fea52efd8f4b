package io.rvi.raft.machine;

import io.rvi.raft.ratis.EntryReader;
import io.rvi.raft.wire.AppendRequest;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.jspecify.annotations.Nullable;

/**
 * Counts the records in a log that follow the last applied entry.
 *
 * <p>After a restart the whole log is unapplied, and the replica receives many status queries while
 * it replays the log. The count is therefore cached, and each call reads only the entries that were
 * applied or appended since the previous one. The cache is valid as long as the last counted entry
 * is still in the log, because Raft's log matching property then guarantees that the earlier
 * entries are unchanged.
 *
 * <p>Thread-safe.
 */
final class UnappliedRecords {
  /**
   * The maximum number of entries to count. It is larger than any window of in-flight entries that
   * is used in practice.
   */
  private static final int ENTRIES_MAX = 65_536;

  /** The index of the entry just before the first counted entry. */
  private long after;

  /** The last entry counted, or null if there is none. */
  private @Nullable TermIndex last;

  /** The number of records in the entries after {@link #after}, up to {@link #last}. */
  private long records;

  /** Starts with an empty cache. */
  UnappliedRecords() {}

  /**
   * Returns the number of records in a range of entries. Counting stops at the first entry that
   * cannot be read, for example after a truncation, because later records cannot be relied on.
   *
   * @param applied the index of the last applied entry, which is not counted
   * @param upTo the index of the last entry to count
   */
  synchronized long count(RaftLog log, long applied, long upTo) {
    if (!drop(log, applied, upTo)) {
      after = applied;
      last = null;
      records = 0;
    }
    EntryReader entries = new EntryReader(log);
    long end = Math.min(upTo, applied + ENTRIES_MAX);
    for (long index = last == null ? applied + 1 : last.getIndex() + 1; index <= end; index++) {
      LogEntryProto entry = read(entries, index);
      if (entry == null) {
        break;
      }
      records += records(entry);
      last = TermIndex.valueOf(entry);
    }
    return records;
  }

  /**
   * Subtracts the records of the newly applied entries from the cached count. Returns false if
   * counting must start from scratch.
   */
  private boolean drop(RaftLog log, long applied, long upTo) {
    if (last == null
        || applied < after
        || applied >= last.getIndex()
        || upTo < last.getIndex()
        || !last.equals(log.getTermIndex(last.getIndex()))) {
      return false;
    }
    EntryReader entries = new EntryReader(log);
    while (after < applied) {
      LogEntryProto entry = read(entries, after + 1);
      if (entry == null) {
        return false;
      }
      records -= records(entry);
      after++;
    }
    return true;
  }

  /** Returns the number of records in an entry, or 0 if the entry cannot be read. */
  static int records(RaftLog log, long index) {
    LogEntryProto entry = read(new EntryReader(log), index);
    return entry == null ? 0 : records(entry);
  }

  private static @Nullable LogEntryProto read(EntryReader entries, long index) {
    try {
      return entries.get(index);
    } catch (RaftLogIOException e) {
      return null; // The log was truncated concurrently, or is closing.
    }
  }

  private static int records(LogEntryProto entry) {
    return AppendRequest.find(entry.getStateMachineLogEntry().getLogData())
        .map(AppendRequest::count)
        .orElse(0);
  }
}
