package io.rvi.raft.membership;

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
  private static final int FIRST_WINDOW = 3;

  /**
   * How long to wait for a pending group to finish its first election. If none does, the limit on
   * pending groups doubles. The limit is not removed, because the other nodes may be slow rather
   * than down. Opening all groups at once would then start more elections than can finish.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final List<DivisionInfo> pending = new ArrayList<>();
  private int window = FIRST_WINDOW;

  /** Registers a newly opened group, and blocks until another may be opened. */
  void awaitRoom(DivisionInfo opened) {
    pending.add(opened);
    long startNanos = System.nanoTime();
    while (!Thread.currentThread().isInterrupted()) {
      if (pending.removeIf(FirstElections::hasSettled)) {
        window = Math.max(FIRST_WINDOW, window - 1);
        startNanos = System.nanoTime();
      }
      if (pending.size() < window) {
        return;
      }
      if (System.nanoTime() - startNanos > PATIENCE.toNanos()) {
        window *= 2;
        return;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /**
   * Whether a group's first election is over: the group has stopped, or it has a leader and has
   * applied an entry. Having a leader is not enough, because most of an election's work comes after
   * the vote, when the leader opens its streams and commits.
   */
  private static boolean hasSettled(DivisionInfo group) {
    return !group.isAlive() || (group.getLeaderId() != null && group.getLastAppliedIndex() >= 0);
  }
}
