package io.rvi.isr.protocol;

import java.util.Objects;
import java.util.UUID;

/**
 * Tells the leader that more of a follower's log has become durable while the follower's fetch is
 * parked (waiting for records) at the leader. The leader does not respond to the report. A lost
 * report is harmless, because the next fetch carries the same information.
 *
 * @param correlationId identifies the parked fetch. The report applies only if the parked fetch is
 *     the last one that the leader accepted from this follower. The leader caps the reported offset
 *     at that fetch's offset
 * @param durableOffset records below this offset survive a power loss at the follower
 */
public record DurableReport(
    UUID topicId,
    int partition,
    Member follower,
    long leaderEpoch,
    long correlationId,
    long durableOffset) {
  public DurableReport {
    Objects.requireNonNull(topicId, "topicId");
    Objects.requireNonNull(follower, "follower");
  }
}
