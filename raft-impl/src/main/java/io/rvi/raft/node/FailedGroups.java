package io.rvi.raft.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;

/**
 * Closes groups whose log can no longer be written, because Ratis would let such a replica keep
 * leading. Leadership is transferred first. A full disk fails many groups at about the same time,
 * so this class handles all queued groups in one batch.
 */
final class FailedGroups {
  private final Function<RaftGroupId, Optional<RaftServer.Division>> divisions;
  private final Consumer<List<RaftServer.Division>> handOver;
  private final Consumer<List<RaftServer.Division>> close;
  private final Queue<RaftGroupId> failed = new ConcurrentLinkedQueue<>();

  /**
   * Creates an empty queue of failed groups.
   *
   * @param divisions looks up a group; empty if the server no longer has it
   * @param handOver transfers the leadership of groups, blocking for a few seconds at most
   * @param close closes groups in parallel and waits for them
   */
  FailedGroups(
      Function<RaftGroupId, Optional<RaftServer.Division>> divisions,
      Consumer<List<RaftServer.Division>> handOver,
      Consumer<List<RaftServer.Division>> close) {
    this.divisions = divisions;
    this.handOver = handOver;
    this.close = close;
  }

  /** Queues a group without blocking. */
  void add(RaftGroupId group) {
    failed.add(group);
  }

  /**
   * Closes all queued groups. If this thread is interrupted, the node's shutdown closes them
   * instead.
   */
  void end() {
    List<RaftServer.Division> groups = new ArrayList<>();
    for (RaftGroupId next = failed.poll(); next != null; next = failed.poll()) {
      divisions.apply(next).ifPresent(groups::add);
    }
    List<RaftServer.Division> led =
        groups.stream().filter(group -> group.getInfo().isLeader()).toList();
    if (!led.isEmpty()) {
      handOver.accept(led);
    }
    if (!groups.isEmpty() && !Thread.currentThread().isInterrupted()) {
      close.accept(groups);
    }
  }
}
