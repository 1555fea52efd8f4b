package io.rvi.isr.protocol;

import java.util.Objects;
import java.util.UUID;

/**
 * Tells the leader that more of a follower's log has become durable while its fetch is parked
 * there. The report has no response, and losing it is harmless because the next fetch carries the
 * same information.
 *
 * @param correlationId identifies the parked fetch. The report applies only if that is the last
 *     fetch that the leader accepted from this follower, and only up to that fetch's offset
 * @param durableOffset records below this offset survive a power loss at the follower
 */
public record DurableReport(
    UUID topicId,
    int partition,
    Member follower,
    long leaderEpoch,
    long correlationId,
    long durableOffset) {
  /** Checks the components. */
  public DurableReport {
    Objects.requireNonNull(topicId, "topicId");
    Objects.requireNonNull(follower, "follower");
  }
}
