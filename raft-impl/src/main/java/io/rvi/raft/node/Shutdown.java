package io.rvi.raft.node;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs a node's shutdown exactly once. Later callers wait for the shutdown to finish, because the
 * port and the directory are in use until then. A halt cuts short the waits of a graceful shutdown.
 */
final class Shutdown {
  private final AtomicBoolean begun = new AtomicBoolean();
  private final CountDownLatch over = new CountDownLatch(1);
  private volatile boolean hurried;

  Shutdown() {}

  boolean isBegun() {
    return begun.get();
  }

  /** Whether a halt was requested. A graceful shutdown polls this whenever it waits. */
  boolean isHurried() {
    return hurried;
  }

  /**
   * Shuts down gracefully. The first caller runs {@code end}; later callers wait until {@code end}
   * has finished or they are interrupted.
   */
  void inOrder(Runnable end) {
    if (begun.compareAndSet(false, true)) {
      try {
        end.run();
      } finally {
        over.countDown();
      }
      return;
    }
    try {
      over.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Like {@link #inOrder}, but first sets {@link #isHurried}. */
  void atOnce(Runnable end) {
    hurried = true;
    inOrder(end);
  }
}
