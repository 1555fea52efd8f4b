package io.rvi.bench.model;

import java.util.Optional;

/**
 * The conditions under which a replicated log is modeled. Times are in seconds, rates are per
 * second, and sizes are in bytes.
 *
 * @param minInSync {@code min.insync.replicas}, 1 or more; if empty, a majority of the replicas
 */
public record Scenario(Optional<Integer> minInSync, Load load, Delays delays, Failures failures) {
  /** Determines when a replica's copy of a record counts towards a commit. */
  public enum Persistence {
    /** The copy counts as soon as it is in memory. */
    NONE,
    /**
     * The copy counts after a group commit, in which one fsync covers all records that arrived
     * since the previous fsync.
     */
    GROUP,
    /** The copy counts after a separate fsync for each record. */
    EACH
  }

  /**
   * The append workload.
   *
   * @param ratePerSecond the Poisson arrival rate of records
   */
  public record Load(double ratePerSecond, double recordBytes, Persistence persistence) {}

  /**
   * The duration of each step of an append.
   *
   * @param clientRtt the constant round-trip time between client and leader
   * @param serviceS the leader's service time per record
   * @param linkRtt the round-trip time between the leader and each follower
   * @param linkBytesPerSecond the bandwidth of the leader's outgoing link
   * @param fsync the fsync time of each node's disk
   * @param isFetchPipelined whether a follower sends another fetch before the previous one returns;
   *     otherwise a record that arrives while the fetch is in flight waits for the next one
   */
  public record Delays(
      double clientRtt,
      double serviceS,
      DelayDistribution linkRtt,
      double linkBytesPerSecond,
      DelayDistribution fsync,
      boolean isFetchPipelined) {}

  /**
   * The failure and repair times.
   *
   * @param mttf the mean time to failure of a node
   * @param mttr the mean time to repair a node, including catching up
   * @param commonShare the fraction of failures that hit all nodes at once, 0 to 1
   * @param commonMttr the mean time to repair such a failure
   * @param crashInterval the mean time between crashes of one node, including brief ones
   * @param detection the mean time from a crash to its detection
   * @param election the time from detection to the first acknowledgement
   * @param zooKeeperServers the number of ZooKeeper servers, 1 or more
   * @param diskMttf the mean time to the permanent loss of one copy
   * @param diskRepair the mean time to replace it with a full copy
   * @param pageCacheAge the maximum time for which unflushed bytes stay in memory
   */
  public record Failures(
      double mttf,
      double mttr,
      double commonShare,
      double commonMttr,
      double crashInterval,
      double detection,
      double election,
      int zooKeeperServers,
      double diskMttf,
      double diskRepair,
      double pageCacheAge) {}
}
