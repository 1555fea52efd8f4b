package io.rvi.raft.node;

import io.rvi.api.NodeId;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A node's thread pools. */
final class Pools {
  private Pools() {}

  /** A pool with a bounded queue, whose daemon threads exit when idle. */
  static ExecutorService bounded(NodeId node, String role, int threads, int queued) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(queued),
            task -> {
              Thread thread = new Thread(task, "raft-" + node + "-" + role);
              thread.setDaemon(true);
              return thread;
            });
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }
}
