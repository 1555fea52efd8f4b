package io.rvi.spi;

/**
 * An optional ability of a backend. The contract test suite requires only the capabilities that the
 * backend declares.
 */
public enum Capability {
  /**
   * Supports {@link io.rvi.api.Consistency#LINEARIZABLE}. Otherwise such reads fail as unsupported.
   */
  LINEARIZABLE_READS,
  /** A client's retries never store a record twice, even across leader changes. */
  IDEMPOTENT_APPENDS,
  /** Data survives a simultaneous restart of all nodes. */
  DURABLE,
  /** Supports {@link LogBackend#readOffline}. */
  OFFLINE_READING,
  /**
   * Supports {@link io.rvi.api.LogClient#reassign} and {@link
   * io.rvi.api.LogClient#transferLeadership}. Otherwise they fail as unsupported.
   */
  REASSIGNMENT
}
