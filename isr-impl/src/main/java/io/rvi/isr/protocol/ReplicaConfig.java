package io.rvi.isr.protocol;

import io.rvi.api.Flush;
import java.util.Objects;

/**
 * Replica settings, which must be the same on all replicas of a cluster.
 *
 * @param minInsyncReplicas {@code min.insync.replicas}, 1 or more; capped at a partition's number
 *     of replicas
 * @param flush whether a record must be fsynced before it counts towards a commit (R6)
 * @param uncleanElection whether a replica that is not electable (neither in the ISR nor an
 *     eligible leader replica) may lead as a last resort, which can lose committed records
 * @param truncation how a follower finds where its log diverges from the leader's
 * @param fetchBytesMax the most bytes that a follower requests in one fetch
 * @param fetchesInFlight the most fetches that a follower keeps in flight while records are
 *     arriving, from 1 to {@link FetchRequest#IN_FLIGHT_MAX}
 * @param dedupBatchesMax how many committed batches are remembered per producer. The value must be
 *     at least the number of batches from a producer's oldest unacknowledged batch to its newest
 *     batch
 * @param producersMax how many producers are remembered; the least recently active is evicted first
 * @param pendingRequestsMax the limit on pending appends and, separately, on pending reads; further
 *     requests are refused as overloaded
 * @param rules {@link ReplicationRules#CURRENT}, except in simulations of earlier designs
 */
public record ReplicaConfig(
    int minInsyncReplicas,
    Flush flush,
    boolean uncleanElection,
    TruncationStrategy truncation,
    Times times,
    int fetchBytesMax,
    int fetchesInFlight,
    int dedupBatchesMax,
    int producersMax,
    int pendingRequestsMax,
    ReplicationRules rules) {
  public ReplicaConfig {
    Objects.requireNonNull(flush, "flush");
    Objects.requireNonNull(truncation, "truncation");
    Objects.requireNonNull(times, "times");
    Objects.requireNonNull(rules, "rules");
    requirePositive("minInsyncReplicas", minInsyncReplicas);
    requirePositive("fetchBytesMax", fetchBytesMax);
    requirePositive("fetchesInFlight", fetchesInFlight);
    if (fetchesInFlight > FetchRequest.IN_FLIGHT_MAX) {
      throw new IllegalArgumentException(
          "fetchesInFlight is at most " + FetchRequest.IN_FLIGHT_MAX + ", not " + fetchesInFlight);
    }
    requirePositive("dedupBatchesMax", dedupBatchesMax);
    requirePositive("producersMax", producersMax);
    requirePositive("pendingRequestsMax", pendingRequestsMax);
  }

  /** Returns a configuration with defaults for all other settings. */
  public static ReplicaConfig withDefaults(int minInsyncReplicas, Flush flush, long lagTimeMaxMs) {
    return new ReplicaConfig(
        minInsyncReplicas,
        flush,
        false,
        TruncationStrategy.LEADER_EPOCH,
        Times.ofLagTimeMax(lagTimeMaxMs),
        1 << 20,
        1,
        1_024,
        10_000,
        10_000,
        ReplicationRules.CURRENT);
  }

  /** The longest time between two ticks. */
  public long tickMs() {
    return times.tickMs();
  }

  private static void requirePositive(String name, long value) {
    if (value < 1) {
      throw new IllegalArgumentException(name + " is 1 or more, not " + value);
    }
  }

  /**
   * Timeouts and intervals, all measured on a monotonic clock.
   *
   * @param lagTimeMaxMs a follower that has not caught up for this long leaves the ISR
   * @param fetchWaitMaxMs how long a leader parks a fetch that finds no records; less than half of
   *     {@code lagTimeMaxMs}, so that an idle follower is never mistaken for a dead one
   * @param fetchTimeoutMs how long a follower waits for a silent leader before it fetches again
   * @param fetchBackoffMs how long a follower waits after a failed fetch
   * @param proposalRetryMs how long a leader waits before it retries an ISR change in ZooKeeper
   * @param checkpointMs how often the high watermark is checkpointed
   * @param tickMs the interval between ticks
   * @param recoveryWaitMs how long an elected replica whose log may be outdated waits for another
   *     electable replica, in order to compare logs with it before leading (R21)
   */
  public record Times(
      long lagTimeMaxMs,
      long fetchWaitMaxMs,
      long fetchTimeoutMs,
      long fetchBackoffMs,
      long proposalRetryMs,
      long checkpointMs,
      long tickMs,
      long recoveryWaitMs) {
    public static final long RECOVERY_WAIT_MS = 5_000;

    /** Creates the times with the default recovery wait. */
    public Times(
        long lagTimeMaxMs,
        long fetchWaitMaxMs,
        long fetchTimeoutMs,
        long fetchBackoffMs,
        long proposalRetryMs,
        long checkpointMs,
        long tickMs) {
      this(
          lagTimeMaxMs,
          fetchWaitMaxMs,
          fetchTimeoutMs,
          fetchBackoffMs,
          proposalRetryMs,
          checkpointMs,
          tickMs,
          RECOVERY_WAIT_MS);
    }

    public Times {
      requirePositive("lagTimeMaxMs", lagTimeMaxMs);
      requirePositive("fetchWaitMaxMs", fetchWaitMaxMs);
      requirePositive("fetchTimeoutMs", fetchTimeoutMs);
      requirePositive("fetchBackoffMs", fetchBackoffMs);
      requirePositive("proposalRetryMs", proposalRetryMs);
      requirePositive("checkpointMs", checkpointMs);
      requirePositive("tickMs", tickMs);
      requirePositive("recoveryWaitMs", recoveryWaitMs);
      if (2 * fetchWaitMaxMs >= lagTimeMaxMs) {
        throw new IllegalArgumentException(
            "fetchWaitMaxMs "
                + fetchWaitMaxMs
                + " must be less than half of lagTimeMaxMs "
                + lagTimeMaxMs);
      }
    }

    /** Returns the default times for a given {@code lagTimeMaxMs}. */
    public static Times ofLagTimeMax(long lagTimeMaxMs) {
      return new Times(
          lagTimeMaxMs,
          Math.min(500, Math.max(1, lagTimeMaxMs / 4)),
          Math.max(1, lagTimeMaxMs),
          Math.min(100, Math.max(1, lagTimeMaxMs / 20)),
          Math.min(100, Math.max(1, lagTimeMaxMs / 10)),
          1_000,
          Math.min(50, Math.max(1, lagTimeMaxMs / 20)));
    }
  }
}
