package io.rvi.isr.protocol;

import io.rvi.api.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a replica's status.
 *
 * @param leaderEpoch the newest epoch that the replica knows, or -1 before any metadata
 * @param leader the leader of that epoch, if known
 * @param inSync the last known ISR, without pending proposals
 * @param replicas the last known assignment
 * @param highWatermark {@code 0 <= highWatermark <= logEnd}
 * @param durableOffset {@code 0 <= durableOffset <= logEnd}
 * @param logEnd the offset after the last record
 * @param waiting the number of requests awaiting a response
 */
public record ReplicaStatus(
    Role role,
    long leaderEpoch,
    @Nullable NodeId leader,
    List<Member> inSync,
    List<NodeId> replicas,
    long highWatermark,
    long durableOffset,
    long logEnd,
    int waiting) {
  /** A replica's current role. */
  public enum Role {
    /** Neither leads nor follows, and is waiting for metadata. */
    OFFLINE,
    /** Fetches from the leader of its epoch. */
    FOLLOWER,
    /** Elected, but still comparing logs or waiting for its epoch's start to become durable. */
    STARTING_LEADER,
    /** Leads and serves. */
    LEADER,
    /** Has failed permanently. */
    HALTED,
    /** Was reassigned away and is about to be deleted. */
    REMOVED
  }
}
