package io.rvi.bench.model;

/** How a log is replicated. */
public enum Protocol {
  /** Every ISR member must acknowledge a record. Leader election uses ZooKeeper. */
  IN_SYNC_SET,
  /** A majority that includes the leader must acknowledge a record. */
  MAJORITY;

  /**
   * Returns the follower acknowledgements that a commit waits for.
   *
   * @param replicas n, 1 or more
   */
  AckWait followers(int replicas) {
    return this == IN_SYNC_SET ? AckWait.inSyncSet(replicas) : AckWait.majority(replicas);
  }

  /**
   * Returns the number of failures that the protocol tolerates.
   *
   * @param replicas n, 1 or more
   * @param minInSync m, 1 to n; ignored for a majority quorum
   */
  Tolerance tolerance(int replicas, int minInSync) {
    return this == IN_SYNC_SET
        ? Tolerance.ofInSyncSet(replicas, minInSync)
        : Tolerance.ofMajority(replicas);
  }
}
