package io.rvi.raft.machine;

import io.rvi.raft.wire.Query;
import io.rvi.raft.wire.Standing;
import io.rvi.raft.wire.Topic;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;

/** What a state machine needs of the node that carries it. */
public interface ReplicaHost {
  /** Where log reads run, so that a cold segment does not hold up the requests behind it. */
  Executor readers();

  /**
   * Asks the voters of a group whether this node still leads it.
   *
   * @param division the group's replica on this node
   * @return false when it does not, or nobody can say
   */
  CompletableFuture<Boolean> stillLeads(RaftServer.Division division);

  /**
   * A topic was created, or a partition of it moves, as the catalog says. After each start all of
   * it is told again, from the first change on: what is told may be long past. Must return at once.
   *
   * @param topic the topic as it is after the change
   */
  void topicChanged(Topic topic);

  /** A group's log can no longer be written. Must return at once. */
  void logFailed(RaftGroupId group, Throwable cause);

  /** A group's log is about to lose its entries from {@code index} on. May block on the disk. */
  default void beforeTruncation(RaftGroupId group, long index) {}

  /** Those entries are gone, and the log writes nothing until this returns. */
  default void afterTruncation(RaftGroupId group, long index) throws IOException {}

  /**
   * A group's log could not be read. Must return at once.
   *
   * @return completes once this node has tried to transfer the group's leadership
   */
  default CompletableFuture<Void> readFailed(RaftGroupId group, String cause) {
    return CompletableFuture.completedFuture(null);
  }

  /** Why this node has no room for more records, with the remedy; empty if it has room. */
  default Optional<String> appendRefusal() {
    return Optional.empty();
  }

  /** Whether this node's replica of a group is fit to take over its leadership. */
  default boolean mayTakeOver(RaftGroupId group) {
    return true;
  }

  /** This node's answer to {@link Query.Standings} for one group. Must not block on the disk. */
  default Standing standing(RaftGroupId group) {
    return Standing.ABSENT;
  }

  /** This node's answer to {@link Query.Obstacle}. */
  default String obstacle(RaftGroupId group) {
    return "";
  }
}
