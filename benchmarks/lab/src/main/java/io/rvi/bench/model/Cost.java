package io.rvi.bench.model;

/**
 * The cost of tolerating f crashes when each protocol uses the fewest replicas that it needs.
 * Always show this cost with the caveat that ISR with f + 1 replicas requires {@code
 * min.insync.replicas} 1, so after a crash a record may be acknowledged with only one copy.
 *
 * @param replicas the number of replicas that store each record
 * @param egressCopies the number of copies of each record that the leader sends
 */
public record Cost(int replicas, int egressCopies) {
  /**
   * Returns the cost for ISR, which needs f + 1 replicas.
   *
   * @param crashes f, 0 or more
   */
  public static Cost ofInSyncSet(int crashes) {
    return new Cost(crashes + 1, crashes);
  }

  /**
   * Returns the cost for a majority quorum, which needs 2f + 1 replicas.
   *
   * @param crashes f, 0 or more
   */
  public static Cost ofMajority(int crashes) {
    return new Cost(2 * crashes + 1, 2 * crashes);
  }
}
