package io.rvi.raft.machine;

import io.rvi.raft.wire.Query;
import io.rvi.raft.wire.Topic;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;

/** The services that a state machine needs from the node that hosts it. */
public interface ReplicaHost {
  /** The pool for log reads, so that reading an uncached segment does not delay other requests. */
  Executor readers();

  /**
   * Asks the voters of a group whether this node still leads it.
   *
   * @param division the group's replica on this node
   * @return false if the node does not lead, or if its leadership cannot be confirmed
   */
  CompletableFuture<Boolean> stillLeads(RaftServer.Division division);

  /**
   * Called when the catalog has created a topic or changed one of its partitions. All changes are
   * replayed at startup, so the state may be long out of date. Must not block.
   *
   * @param topic the topic after the change
   */
  void topicChanged(Topic topic);

  /** Called when a group's log can no longer be written. Must not block. */
  void logFailed(RaftGroupId group, Throwable cause);

  /** Called before a group's log is truncated from {@code index} on. May block on the disk. */
  default void beforeTruncation(RaftGroupId group, long index) {}

  /** Called after the truncation. The log writes nothing until this method returns. */
  default void afterTruncation(RaftGroupId group, long index) throws IOException {}

  /**
   * Called when a read from a group's log has failed. Must not block.
   *
   * @return a future that completes once this node has tried to transfer the group's leadership
   */
  default CompletableFuture<Void> readFailed(RaftGroupId group, String cause) {
    return CompletableFuture.completedFuture(null);
  }

  /** Why this node has no room for more records, with the remedy; empty if it has room. */
  default Optional<String> appendRefusal() {
    return Optional.empty();
  }

  /** Whether this node leads a group, and refuses its records because followers have no room. */
  default boolean isStoppedByFullFollowers(RaftGroupId group) {
    return false;
  }

  /** Whether this node's replica of a group is fit to take over its leadership. */
  default boolean mayTakeOver(RaftGroupId group) {
    return true;
  }

  /** This node's answer to {@link Query.Obstacle}. */
  default String obstacle(RaftGroupId group) {
    return "";
  }
}
