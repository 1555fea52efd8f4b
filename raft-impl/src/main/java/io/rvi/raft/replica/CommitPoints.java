package io.rvi.raft.replica;

import io.rvi.api.NodeId;
import io.rvi.raft.wire.Standing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;

/** The {@link CommitPoint} of each of a node's replicas, stored in the background. Thread-safe. */
public final class CommitPoints {
  /**
   * The interval between writes. A crash makes a replica forget the commits of about one interval.
   */
  private static final long PERIOD_MS = 200;

  /** How long {@link #close} waits for a hung disk. */
  private static final long CLOSE_MAX_S = 1;

  private final Map<RaftGroupId, CommitPoint> points = new ConcurrentHashMap<>();
  private final ScheduledThreadPoolExecutor thread;

  public CommitPoints(NodeId node) {
    this.thread = Timers.create(node, "commits");
  }

  public void start() {
    var unused =
        thread.scheduleWithFixedDelay(this::store, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
  }

  /** Stores the commit points one last time. */
  public void close() {
    thread.execute(this::store);
    thread.shutdown();
    try {
      var unused = thread.awaitTermination(CLOSE_MAX_S, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    points.clear();
  }

  /**
   * Returns a group's commit point, and reads it from the closed replica's files if it is not
   * cached. Calls for one group must not overlap.
   */
  CommitPoint load(RaftGroupId group, Path home) throws IOException {
    CommitPoint point = points.get(group);
    if (point == null) {
      point = CommitPoint.read(home);
      points.put(group, point);
    }
    return point;
  }

  /** Forgets a group's commit point. Must be called before the group's log is deleted. */
  void forget(RaftGroupId group) {
    points.remove(group);
  }

  public void withdrawFrom(RaftGroupId group, long index) {
    Optional.ofNullable(points.get(group)).ifPresent(point -> point.withdrawFrom(index));
  }

  public TermIndex of(RaftGroupId group) {
    CommitPoint point = points.get(group);
    return point == null ? Standing.NO_ENTRY : point.get();
  }

  private void store() {
    points.values().forEach(CommitPoint::store);
  }
}
