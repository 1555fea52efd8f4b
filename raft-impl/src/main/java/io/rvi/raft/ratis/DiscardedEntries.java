package io.rvi.raft.ratis;

import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;

/** Makes Ratis forget what it holds of log entries, apart from the log itself. */
public final class DiscardedEntries {
  private static final Members RATIS = Members.get();

  private DiscardedEntries() {}

  /** Reverts any voter change in entries that the caller has truncated. */
  public static void truncated(RaftServer.Division replica, List<LogEntryProto> entries) {
    entries.forEach(entry -> RATIS.notifyTruncated.call(replica, entry));
  }

  /**
   * Stops a follower from keeping a context, with the payload, for each entry that it has received
   * and not applied. That can be its whole backlog, because a restarted leader commits nothing
   * until the follower has caught up. Ratis creates a missing context when it applies the entry.
   */
  public static void keepNoContexts(RaftServer.Division replica) {
    RATIS.contexts.set(RATIS.transactions.get(replica), new ForgetfulMap());
  }

  /** Ratis's contexts, by the term and index of their entries. */
  public static Map<?, ?> contexts(RaftServer.Division replica) {
    return (Map<?, ?>) RATIS.contexts.get(RATIS.transactions.get(replica));
  }
}
