package io.rvi.spi;

/**
 * A backend's acknowledgement rule, which selects the predictions, baseline and claims that apply.
 */
public enum ReplicationProtocol {
  /**
   * Waits for every in-sync replica, of which there must be {@code min.insync.replicas} or more.
   */
  IN_SYNC_SET,
  /** Waits for a majority of the replicas. */
  MAJORITY,
  /** Unknown, or another rule: the backend is measured but not compared with theory. */
  UNDECLARED
}
