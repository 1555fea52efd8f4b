package io.rvi.raft.replica;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes groups in parallel and in bounded time. Each group is closed on its own thread, so a group
 * that hangs on the disk delays no other.
 */
public final class GroupCloser {
  private static final Logger LOG = LoggerFactory.getLogger(GroupCloser.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final String name;
  private final Duration waitMax;

  /**
   * Creates a closer.
   *
   * @param name the node's name, for thread names and log messages
   * @param waitMax how long to wait before abandoning the groups that have not closed
   */
  public GroupCloser(String name, Duration waitMax) {
    this.name = name;
    this.waitMax = waitMax;
  }

  /**
   * Returns once all groups are closed and their {@link RoleThreads} have exited, or on timeout.
   *
   * @param groups divisions, or a whole server
   */
  public void closeAll(List<? extends Closeable> groups) {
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
      if (System.nanoTime() - startNanos > waitMax.toNanos()) {
        LOG.error("{}: groups did not close within {}; no longer waiting for them", name, waitMax);
        return;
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
}
