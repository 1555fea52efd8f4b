package io.rvi.raft.membership;

import org.apache.ratis.protocol.RaftGroupId;

/**
 * Delays the catalog's first election by rejecting its pre-votes in term 0 while the gate is shut.
 * The catalog is the Raft group that spans all nodes and stores topic metadata.
 *
 * <p>A new node that first sees the catalog after that election cannot tell whether it is new or
 * was wiped. The leader then has to remove the node from the voters and add it again. Until that is
 * done, the catalog can survive one crash fewer than usual, and the node hosts no partition. {@link
 * CatalogReconciler} therefore keeps the gate shut until the other nodes have their replicas.
 * Rejecting a pre-vote is always safe. Thread-safe.
 */
public final class FoundingGate {
  private final RaftGroupId catalog;
  private volatile boolean shut;

  public FoundingGate(RaftGroupId catalog) {
    this.catalog = catalog;
  }

  void shut() {
    shut = true;
  }

  void open() {
    shut = false;
  }

  public boolean delays(RaftGroupId group) {
    return shut && group.equals(catalog);
  }
}
