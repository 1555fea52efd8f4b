package io.rvi.raft.ratis;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.common.cache.CacheBuilder;
import org.apache.ratis.util.AwaitToRun;

/**
 * Bounds the two caches of a replica that would otherwise grow with the part of the log that it
 * copies or replays.
 */
public final class ReplicaCaches {
  private static final Members RATIS = Members.get();

  /**
   * Ratis caches a reply for each entry that it applies, and limits only their age. Our clients
   * never repeat a call id, so nothing depends on these replies.
   */
  private static final int REPLIES_MAX = 128;

  private ReplicaCaches() {}

  /**
   * Bounds the caches of an open replica. Its appenders must read through {@link EntryReader},
   * because no segment is kept in memory for a follower.
   */
  public static void bound(RaftServer.Division replica) {
    RaftProperties properties = replica.getRaftServer().getProperties();
    long expiryNanos =
        RaftServerConfigKeys.RetryCache.expiryTime(properties).toLong(TimeUnit.NANOSECONDS);
    RATIS.replies.set(
        replica.getRetryCache(),
        CacheBuilder.newBuilder()
            .maximumSize(REPLIES_MAX)
            .expireAfterWrite(Duration.ofNanos(expiryNanos))
            .build());

    AwaitToRun original = RATIS.eviction.get(replica.getRaftLog());
    RATIS.eviction.set(replica.getRaftLog(), new Eviction(replica, properties));
    original.close();
  }

  /**
   * Ends a replica's eviction thread, if it has one. Call this before closing the replica: Ratis
   * waits for that thread while it holds the log's lock, for which the thread may be waiting.
   * Interrupting that wait is no remedy, because the interrupt also aborts the log's last fsync.
   */
  public static void stopEvicting(RaftServer.Division replica) {
    RaftLog log;
    try {
      log = replica.getRaftLog();
    } catch (IllegalStateException neverOpened) {
      return;
    }
    RATIS.eviction.get(log).close();
  }

  /**
   * Returns how many of its retained {@code entries} a replica can have in memory at once, now or
   * after a restart. The result depends only on the log, and not on what happens to be cached. Does
   * not block.
   */
  public static long cachedEntriesMax(RaftServer.Division replica, long entries) {
    RaftLog log = replica.getRaftLog();
    if (!(RATIS.eviction.get(log) instanceof Eviction eviction)) {
      return entries; // Ratis's own eviction has no bound.
    }
    return Math.min(entries, segmentsInMemory(eviction.segmentsMax) * Segment.entriesMax(log));
  }

  /** The open segment and the one being applied come on top of the cache's limit. */
  public static long segmentsInMemory(int cachedMax) {
    return Math.max(1, cachedMax) + 2L;
  }

  /**
   * Evicts segments on the thread that is about to cache another one. Ratis's own thread can miss
   * its signal, usually evicts only one segment for each, and evicts none between a restart and the
   * next roll.
   */
  private static final class Eviction extends AwaitToRun {
    private final RaftServer.Division replica;
    private final int segmentsMax;
    private final long bytesMax;

    Eviction(RaftServer.Division replica, RaftProperties properties) {
      super(replica.getMemberId(), () -> {}); // The superclass's thread is never started.
      this.replica = replica;
      this.segmentsMax = RaftServerConfigKeys.Log.segmentCacheNumMax(properties);
      this.bytesMax = RaftServerConfigKeys.Log.segmentCacheSizeMax(properties).getSize();
    }

    /** Ratis calls this before it loads a segment, and after it has closed one. */
    @Override
    public void signal() {
      RaftLog log = replica.getRaftLog();
      if (mayBeTruncating(log)) {
        return;
      }
      List<Segment> cached = Segment.closed(log).filter(Segment::hasCache).toList();
      long applying = replica.getInfo().getLastAppliedIndex() + 1;
      int segments = cached.size();
      long bytes = cached.stream().mapToLong(Segment::bytes).sum();
      for (Segment segment : cached) {
        boolean isFull = segments >= segmentsMax || bytes > bytesMax;
        if (isFull && !segment.contains(applying) && canBeLoadedAgain(log, segment)) {
          segment.evict();
          segments--;
          bytes -= segment.bytes();
        }
      }
    }

    /**
     * Ratis loads the entries that it is about to truncate, under the log's write lock. The segment
     * with the cut must then stay in memory, because it has no file under its new name until the
     * writer has caught up. A roll also holds the lock, but leaves the newest segment empty.
     */
    private static boolean mayBeTruncating(RaftLog log) {
      Segment newest = Segment.at(log, Long.MAX_VALUE);
      return RATIS.logLock.get(log).isWriteLocked() && (newest == null || !newest.isEmpty());
    }

    /**
     * The flush index is too high while a truncation is queued, but the truncated segment's file
     * then still has its old name.
     */
    private static boolean canBeLoadedAgain(RaftLog log, Segment segment) {
      return segment.lastIndex() < log.getFlushIndex() && segment.file().exists();
    }
  }
}
