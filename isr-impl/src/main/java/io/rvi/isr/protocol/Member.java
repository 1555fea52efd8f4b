package io.rvi.isr.protocol;

import io.rvi.api.NodeId;
import java.util.Objects;
import java.util.UUID;

/**
 * The identity of a replica in an ISR: a node, with the storage id and incarnation that the node
 * had when this entry was written (R1, R7, R10).
 *
 * <p>A node that returns with another disk has a new {@code storageId} and is a different member,
 * so its earlier acknowledgements no longer count. A node that restarts on the same storage keeps
 * its {@code storageId} and gets a higher {@code incarnation}.
 *
 * @param storageId generated when the storage is formatted, and replaced when the storage may have
 *     lost acknowledged records (R12)
 * @param incarnation the id of the ZooKeeper transaction that created the node's registration;
 *     unique, and higher for each new registration
 */
public record Member(NodeId node, UUID storageId, long incarnation) {
  public Member {
    Objects.requireNonNull(node, "node");
    Objects.requireNonNull(storageId, "storageId");
  }

  /**
   * Whether this member and the other one have the same node and storage id, regardless of
   * incarnation.
   */
  public boolean sameStorage(Member other) {
    return node.equals(other.node) && storageId.equals(other.storageId);
  }

  @Override
  public String toString() {
    return node + "/" + storageId.toString().substring(0, 8) + "/" + incarnation;
  }
}
