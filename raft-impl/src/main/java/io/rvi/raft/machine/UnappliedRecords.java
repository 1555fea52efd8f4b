package io.rvi.raft.machine;

import io.rvi.raft.wire.AppendRequest;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.jspecify.annotations.Nullable;

/**
 * Counts the records that lie in a log behind the applied ones.
 *
 * <p>After a start that is the whole log, and the replica is asked how it is many times while it
 * applies it. So a count is kept, and the next one reads only the entries by which they differ. It
 * holds as long as the last entry counted is in the log: by Raft's log matching those before it are
 * the same then too.
 *
 * <p>Safe for several threads.
 */
final class UnappliedRecords {
  /** Entries that are looked at; above any window in use. */
  private static final int ENTRIES_MAX = 65_536;

  /** The entry before the first one counted. */
  private long after;

  /** The last entry counted; null when none is. */
  private @Nullable TermIndex last;

  /** In the entries after {@link #after}, up to {@link #last}; 0 or more. */
  private long records;

  /** Nothing counted yet. */
  UnappliedRecords() {}

  /**
   * The records in the entries after one index, up to another. Those behind an entry that can't be
   * read, as after a truncation, are left out: nobody may count on them.
   *
   * @param applied the index of the last applied entry
   * @param upTo the index of the last entry to look at
   */
  synchronized long count(RaftLog log, long applied, long upTo) {
    if (!drop(log, applied, upTo)) {
      after = applied;
      last = null;
      records = 0;
    }
    long end = Math.min(upTo, applied + ENTRIES_MAX);
    for (long index = last == null ? applied + 1 : last.getIndex() + 1; index <= end; index++) {
      LogEntryProto entry = read(log, index);
      if (entry == null) {
        break;
      }
      records += records(entry);
      last = TermIndex.valueOf(entry);
    }
    return records;
  }

  /** Takes what was applied since out of the count; false when it must begin anew. */
  private boolean drop(RaftLog log, long applied, long upTo) {
    if (last == null
        || applied < after
        || applied >= last.getIndex()
        || upTo < last.getIndex()
        || !last.equals(log.getTermIndex(last.getIndex()))) {
      return false;
    }
    while (after < applied) {
      LogEntryProto entry = read(log, after + 1);
      if (entry == null) {
        return false;
      }
      records -= records(entry);
      after++;
    }
    return true;
  }

  /** The records of one entry; 0 when it can't be read. */
  static int records(RaftLog log, long index) {
    LogEntryProto entry = read(log, index);
    return entry == null ? 0 : records(entry);
  }

  private static @Nullable LogEntryProto read(RaftLog log, long index) {
    try {
      return log.get(index);
    } catch (RaftLogIOException e) {
      return null; // Truncated meanwhile, or the log is being closed.
    }
  }

  private static int records(LogEntryProto entry) {
    return AppendRequest.find(entry.getStateMachineLogEntry().getLogData())
        .map(AppendRequest::count)
        .orElse(0);
  }
}
