package io.rvi.raft.replica;

import io.rvi.api.NodeId;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops the threads of a node's periodic tasks. */
public final class Timers {
  private static final Logger LOG = LoggerFactory.getLogger(Timers.class);

  /** How long a periodic task may take to exit after an interrupt. */
  private static final Duration TASK_MAX = Duration.ofSeconds(5);

  private Timers() {}

  /** Creates a daemon-thread executor for one of a node's periodic tasks. */
  public static ScheduledThreadPoolExecutor create(NodeId node, String role) {
    return new ScheduledThreadPoolExecutor(
        1,
        task -> {
          Thread thread = new Thread(task, "raft-" + node + "-" + role);
          thread.setDaemon(true);
          return thread;
        });
  }

  /** Interrupts a timer and waits a bounded time for its current task to exit. */
  public static void end(ScheduledThreadPoolExecutor timer, String name) {
    end(timer, name, TASK_MAX);
  }

  /**
   * Interrupts a timer and waits for its current task to exit. A task that outlasts {@code waitMax}
   * is logged and left running, so that a hung disk cannot block a shutdown.
   */
  public static void end(ScheduledThreadPoolExecutor timer, String name, Duration waitMax) {
    timer.shutdownNow();
    try {
      if (!timer.awaitTermination(waitMax.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("the thread {} has not ended", name);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
