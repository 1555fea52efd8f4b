package io.rvi.raft.ratis;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.com.google.common.cache.CacheBuilder;

/** Makes Ratis forget what it holds of log entries, apart from the log itself. */
public final class DiscardedEntries {
  private static final Members RATIS = Members.get();

  /**
   * Ratis caches a reply for each entry that it applies, and limits only their age. Our clients
   * never repeat a call id, so nothing depends on these replies.
   */
  private static final int REPLIES_MAX = 128;

  private DiscardedEntries() {}

  static void keepFewReplies(RaftServer.Division replica) {
    long expiryNanos =
        RaftServerConfigKeys.RetryCache.expiryTime(replica.getRaftServer().getProperties())
            .toLong(TimeUnit.NANOSECONDS);
    RATIS.replies.set(
        replica.getRetryCache(),
        CacheBuilder.newBuilder()
            .maximumSize(REPLIES_MAX)
            .expireAfterWrite(Duration.ofNanos(expiryNanos))
            .build());
  }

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
