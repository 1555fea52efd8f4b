package io.rvi.spi;

/**
 * A backend's rule for acknowledging an append. The harness uses the rule to choose which
 * theoretical predictions, baseline and claims apply to the backend.
 */
public enum ReplicationProtocol {
  /**
   * Waits for every in-sync replica, and requires at least {@code min.insync.replicas} replicas to
   * be in sync.
   */
  IN_SYNC_SET,
  /** Waits for a majority of the replicas. */
  MAJORITY,
  /** Unknown, or another rule: the backend is measured but not compared with theory. */
  UNDECLARED
}
