package io.rvi.memory;

/** When the in-memory backend acknowledges an append, and who may lead. */
enum Replication {
  /**
   * Commits need a majority of the assigned replicas. The most complete running replica is elected.
   */
  MAJORITY,
  /**
   * Commits need every member of the in-sync set, and only a member can be elected. A member whose
   * crash has been detected leaves the set once the partition has a running leader, so the set
   * never becomes empty.
   */
  IN_SYNC
}
