package io.rvi.isr.protocol;

import io.rvi.api.NodeId;
import java.util.Objects;
import java.util.UUID;

/**
 * A follower's request for records, which also acknowledges all records below {@code fetchOffset}
 * (R1).
 *
 * @param follower the sender, with its storage id and incarnation at the time of sending
 * @param leaderEpoch the follower's current epoch; only that epoch's leader serves the fetch
 * @param correlationId increases with each fetch from this incarnation (ZooKeeper registration) of
 *     the follower. In a probe (see {@code isProbe}), it is the negated id of the recipient
 * @param fetchOffset the follower's log end
 * @param durableOffset records below this offset survive a power loss at the follower; at most
 *     {@code fetchOffset}
 * @param lastFetchedEpoch the epoch of the record before {@code fetchOffset}, or {@link
 *     EpochHistory#NO_EPOCH} for an empty log
 * @param echoedRound the latest {@link FetchResponse#round()} received from this leader in this
 *     epoch, or 0. A leader starts a numbered round to confirm that it still leads before it serves
 *     a linearizable read. The echo proves that the follower sent this fetch after the round began
 * @param leaving whether the follower is shutting down. If so, this is its last fetch, and it asks
 *     to be removed from the ISR immediately
 * @param continuing whether this fetch is pipelined. If so, its response starts where the previous
 *     response ends rather than at {@code fetchOffset}, so that new records can be in flight while
 *     the follower is still acknowledging earlier ones
 * @param maxBytes the size limit of the response; the first batch is returned even if it is larger
 */
public record FetchRequest(
    UUID topicId,
    int partition,
    Member follower,
    long leaderEpoch,
    long correlationId,
    long fetchOffset,
    long durableOffset,
    long lastFetchedEpoch,
    long echoedRound,
    boolean leaving,
    boolean continuing,
    int maxBytes) {
  /**
   * The maximum number of fetches from one follower that may be waiting at a leader. The limit
   * exists because all partitions share one connection between two nodes, and a node stops reading
   * from that connection while thousands of requests are outstanding.
   */
  public static final int IN_FLIGHT_MAX = 8;

  public FetchRequest {
    Objects.requireNonNull(topicId, "topicId");
    Objects.requireNonNull(follower, "follower");
    if (fetchOffset < 0 || durableOffset < 0 || durableOffset > fetchOffset) {
      throw new IllegalArgumentException(
          "not 0 <= durable " + durableOffset + " <= fetch offset " + fetchOffset);
    }
  }

  /**
   * Creates the {@linkplain #isProbe() probe} that the leader in {@code state} sends to the node
   * {@code asked}.
   */
  public static FetchRequest probe(PartitionState state, int partition, NodeId asked) {
    return new FetchRequest(
        state.topicId(),
        partition,
        state.leaderMember(),
        state.leaderEpoch(),
        -asked.value(),
        0,
        0,
        EpochHistory.NO_EPOCH,
        0,
        false,
        false,
        1);
  }

  /**
   * Whether this request is a probe. An elected replica sends a probe to ask for the end of the
   * records that the recipient knows to be committed (R26). The sender is the epoch's leader, so a
   * node whose version does not support probes refuses the request as a misdirected fetch.
   */
  public boolean isProbe() {
    return correlationId < 0;
  }
}
