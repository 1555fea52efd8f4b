package io.rvi.raft.ratis;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;

/** Lets a replica's pool win every race against the thread that gives it a task. */
public final class InlinePool {
  private InlinePool() {}

  /** Replaces the pool, and returns what restores it. */
  public static Runnable install(RaftServer.Division replica) {
    var pool = Members.get().serverPool.get(replica);
    Members.get().serverPool.set(replica, MoreExecutors.newDirectExecutorService());
    return () -> Members.get().serverPool.set(replica, pool);
  }
}
