package io.rvi.isr.node;

import io.rvi.api.NodeId;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates and awaits a node's helper threads. */
final class NodeThreads {
  private NodeThreads() {}

  static Thread daemon(NodeId node, String name, Runnable work) {
    Thread thread = new Thread(work, "isr-" + node + "-" + name);
    thread.setDaemon(true);
    return thread;
  }

  /**
   * Creates the thread pool for work that blocks on the disk. A stopping node shuts the pool down
   * while its event loop may still be handling a request. Work submitted after that is dropped, as
   * it would be in a crash, and so is never acknowledged. The queue needs no bound, because each
   * {@code DiskLane} and each deletion submits only one task at a time.
   */
  static ThreadPoolExecutor diskPool(NodeId node, int threads) {
    return new ThreadPoolExecutor(
        threads,
        threads,
        0,
        TimeUnit.MILLISECONDS,
        new LinkedBlockingQueue<>(),
        work -> daemon(node, "disk", work),
        new ThreadPoolExecutor.DiscardPolicy());
  }

  static boolean hasEnded(Thread thread, long msMax) {
    try {
      thread.join(msMax);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return !thread.isAlive();
  }
}
