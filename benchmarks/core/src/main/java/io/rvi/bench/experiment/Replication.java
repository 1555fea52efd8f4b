package io.rvi.bench.experiment;

import io.rvi.spi.ReplicationProtocol;

/** The replicas that a leader waits for before it acknowledges, which decides the theory. */
public enum Replication {
  /** For every member of the in-sync set. */
  IN_SYNC_SET,
  /** For a majority of the replicas. */
  MAJORITY;

  /** The declared rule. Check {@link Cell#declaresProtocol} first: the fallback is a majority. */
  public static Replication of(Cell cell) {
    return cell.declaration().protocol() == ReplicationProtocol.IN_SYNC_SET
        ? IN_SYNC_SET
        : MAJORITY;
  }
}
