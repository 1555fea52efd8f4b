package io.rvi.raft.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.DivisionInfo;

/**
 * Keeps a node from opening new groups faster than those groups elect leaders. Otherwise the
 * elections compete for CPU time, time out and start again. Pacing also makes all nodes open their
 * groups at about the same rate, so that few candidates request a vote from a node that has not
 * opened their group yet.
 */
final class FirstElections {
  static final int PENDING_MAX = 12;

  /** If no election finishes in this time, the other nodes are presumed down and pacing stops. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final List<DivisionInfo> pending = new ArrayList<>();
  private boolean givenUp;

  /** Registers a newly opened group, and blocks until another may be opened. */
  void awaitRoom(DivisionInfo opened) {
    pending.add(opened);
    long startNanos = System.nanoTime();
    while (!givenUp) {
      pending.removeIf(group -> group.getLeaderId() != null);
      if (pending.size() < PENDING_MAX) {
        return;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      givenUp =
          System.nanoTime() - startNanos > PATIENCE.toNanos()
              || Thread.currentThread().isInterrupted();
    }
  }
}
