package io.rvi.raft.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.DivisionInfo;

/**
 * Keeps a node from opening new groups faster than they elect leaders. Otherwise the elections
 * compete for CPU time, time out and start again. It also keeps the nodes close together, so few
 * candidates ask a node that has not opened their group yet.
 */
final class FirstElections {
  static final int PENDING_MAX = 12;

  /** Without any election for this long, the other nodes are down and waiting is of no use. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(10);

  private final List<DivisionInfo> pending = new ArrayList<>();
  private boolean givenUp;

  /** Notes a group that was just opened, and returns when another may be. */
  void awaitRoom(DivisionInfo opened) {
    pending.add(opened);
    long startNanos = System.nanoTime();
    while (!givenUp) {
      pending.removeIf(group -> group.getLeaderId() != null);
      if (pending.size() < PENDING_MAX) {
        return;
      }
      LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
      givenUp =
          System.nanoTime() - startNanos > PATIENCE.toNanos()
              || Thread.currentThread().isInterrupted();
    }
  }
}
