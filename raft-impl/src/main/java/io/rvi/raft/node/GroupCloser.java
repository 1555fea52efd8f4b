package io.rvi.raft.node;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitToRun;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes groups in parallel and in bounded time, despite a deadlock in Ratis.
 *
 * <p>The thread that closes a log holds the log's lock while it waits for the cache eviction
 * thread. The eviction thread may itself be waiting for that lock. Each group is therefore closed
 * on its own thread. If a closing thread is stuck waiting for the eviction thread, this class
 * interrupts the closing thread, which ends the wait and has no other effect.
 */
final class GroupCloser {
  private static final Logger LOG = LoggerFactory.getLogger(GroupCloser.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /** An upper bound on one cache eviction. A longer wait for the eviction thread is a deadlock. */
  private static final Duration EVICTION_MAX = Duration.ofSeconds(1);

  private final String name;
  private final Duration waitMax;

  /**
   * Creates a closer.
   *
   * @param name the node's name, for thread names and log messages
   * @param waitMax how long to wait before abandoning the groups that have not closed
   */
  GroupCloser(String name, Duration waitMax) {
    this.name = name;
    this.waitMax = waitMax;
  }

  /**
   * Returns once all groups are closed and their {@link RoleThreads} have exited, or on timeout.
   *
   * @param groups divisions, or a whole server
   */
  void closeAll(List<? extends Closeable> groups) {
    List<Thread> closing =
        groups.stream()
            .map(group -> new Thread(() -> close(group), name + "-group-closer"))
            .toList();
    closing.forEach(
        thread -> {
          thread.setDaemon(true);
          thread.start();
        });
    long startNanos = System.nanoTime();
    while (closing.stream().anyMatch(Thread::isAlive)) {
      long elapsedNanos = System.nanoTime() - startNanos;
      if (elapsedNanos > waitMax.toNanos()) {
        LOG.error("{}: groups did not close within {}; no longer waiting for them", name, waitMax);
        return;
      }
      if (elapsedNanos > EVICTION_MAX.toNanos()) {
        closing.stream().filter(GroupCloser::waitsForEviction).forEach(this::wake);
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  private void close(Closeable group) {
    try {
      group.close();
      endRoleThreads(group);
    } catch (IOException e) {
      LOG.warn("{}: closing a group: {}", name, e.toString());
    }
  }

  private static void endRoleThreads(Closeable closed) {
    // Clear the interrupt that broke a deadlock, or parkNanos would not block.
    Thread.interrupted();
    if (closed instanceof RaftServer.Division division) {
      RoleThreads.end(division);
    } else if (closed instanceof RaftServer server) {
      // This loop also covers the groups that closed themselves or were still being opened.
      for (RaftGroupId group : server.getGroupIds()) {
        try {
          RoleThreads.end(server.getDivision(group));
        } catch (IOException e) {
          LOG.debug("{}: {} was removed or never started", server.getId(), group, e);
        }
      }
    }
  }

  private static boolean waitsForEviction(Thread thread) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(frame -> frame.getClassName().equals(AwaitToRun.class.getName()));
  }

  private void wake(Thread thread) {
    LOG.warn("{}: interrupting a deadlock between log close and cache eviction", name);
    thread.interrupt();
  }
}
