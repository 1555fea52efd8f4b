package io.rvi.isr.coordination;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Passes tasks from ZooKeeper's threads to the node's event loop, in order. ZooKeeper's threads
 * must never block, because they could end up waiting for a response that only they can deliver.
 */
final class LoopExecutor {
  private final Executor loop;
  private volatile boolean closed;

  LoopExecutor(Executor loop) {
    this.loop = loop;
  }

  /** Queues a task on the loop. After {@link #close}, even tasks already queued are dropped. */
  void run(Runnable work) {
    if (closed) {
      return;
    }
    try {
      loop.execute(
          () -> {
            if (!closed) {
              work.run();
            }
          });
    } catch (RejectedExecutionException e) {
      // The loop has stopped, so the node is gone and there is nobody to notify.
      closed = true;
    }
  }

  void close() {
    closed = true;
  }
}
