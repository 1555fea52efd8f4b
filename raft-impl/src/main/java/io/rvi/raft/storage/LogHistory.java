package io.rvi.raft.storage;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the terms of an open replica's entries, including deleted ones. Never blocks on the
 * disk.
 */
public final class LogHistory {
  private LogHistory() {}

  /**
   * Returns the term and index of an entry, or null if the replica has no such entry or has
   * forgotten its term.
   */
  public static @Nullable TermIndex entryAt(RaftServer.Division replica, long index) {
    if (index < 0) {
      return null;
    }
    TermIndex retained = replica.getRaftLog().getTermIndex(index);
    return retained != null
        ? retained
        : SnapshotStore.of(replica).latest().map(found -> found.entryAt(index)).orElse(null);
  }

  /**
   * Returns the term and index of the last entry, or null if the replica has neither an entry nor a
   * snapshot.
   */
  public static @Nullable TermIndex last(RaftServer.Division replica) {
    TermIndex retained = replica.getRaftLog().getLastEntryTermIndex();
    return retained != null
        ? retained
        : SnapshotStore.of(replica).latest().map(Snapshot::last).orElse(null);
  }
}
