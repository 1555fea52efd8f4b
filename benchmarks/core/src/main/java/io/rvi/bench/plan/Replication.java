package io.rvi.bench.plan;

import io.rvi.spi.ReplicationProtocol;

/**
 * The rule for which replicas a leader waits for before it acknowledges. The rule determines what
 * theory predicts.
 */
public enum Replication {
  /** The leader waits for every member of the in-sync set. */
  IN_SYNC_SET,
  /** The leader waits for a majority of the replicas. */
  MAJORITY;

  /**
   * Returns the rule that the cell's backend declares, or {@link #MAJORITY} if it declares none.
   * Check {@link Cell#declaresProtocol} first.
   */
  public static Replication of(Cell cell) {
    return cell.declaration().protocol() == ReplicationProtocol.IN_SYNC_SET
        ? IN_SYNC_SET
        : MAJORITY;
  }
}
