package io.rvi.memory;

/** When the in-memory backend acknowledges an append, and who may lead. */
enum Replication {
  /**
   * Commits need a majority of the assigned replicas. The running replica with the most up-to-date
   * log is elected.
   */
  MAJORITY,
  /**
   * Commits need every member of the in-sync set, and only a member can be elected. A crashed
   * member leaves the set only after its crash is detected and while the partition has a running
   * leader. The set therefore never becomes empty.
   */
  IN_SYNC
}
