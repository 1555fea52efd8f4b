package io.rvi.api;

/**
 * When a replica's copy of a record counts toward a commit. The setting means the same on every
 * backend, and determines whether a power loss can destroy acknowledged records.
 */
public enum Flush {
  /**
   * The copy counts once it is in memory or in the page cache, where a power loss can destroy it.
   */
  NONE,
  /** The copy counts after an fsync that covers it; one fsync may cover many requests. */
  GROUP,
  /** The copy counts after a separate fsync for its append request (one client batch). */
  EACH
}
