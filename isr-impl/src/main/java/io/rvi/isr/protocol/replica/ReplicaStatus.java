package io.rvi.isr.protocol.replica;

import io.rvi.isr.protocol.Member;
import java.util.List;

/**
 * A snapshot of a replica's status.
 *
 * @param leaderEpoch the newest epoch that the replica knows, or -1 if it has not received metadata
 *     yet
 * @param inSync the last known ISR, without pending proposals
 * @param highWatermark {@code 0 <= highWatermark <= logEnd}
 * @param durableOffset {@code 0 <= durableOffset <= logEnd}
 * @param logEnd the offset after the last record
 * @param waiting the number of requests awaiting a response
 */
public record ReplicaStatus(
    Role role,
    long leaderEpoch,
    List<Member> inSync,
    long highWatermark,
    long durableOffset,
    long logEnd,
    int waiting) {
  /** A replica's current role. */
  public enum Role {
    /** The replica neither leads nor follows, and is waiting for metadata. */
    OFFLINE,
    /** The replica fetches from the leader of its epoch. */
    FOLLOWER,
    /**
     * The replica was elected, but is still comparing logs or waiting for the start offset of its
     * epoch to become durable.
     */
    STARTING_LEADER,
    /** The replica is the leader and serves requests. */
    LEADER,
    /** The replica has failed permanently. */
    HALTED,
    /** The partition was reassigned to other nodes, and the replica is about to be deleted. */
    REMOVED
  }
}
