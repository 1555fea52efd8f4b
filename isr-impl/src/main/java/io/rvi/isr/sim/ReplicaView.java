package io.rvi.isr.sim;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.IsrState;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.replica.ReplicaStatus;
import org.jspecify.annotations.Nullable;

/** A replica as seen by the invariant checker, which can inspect all of its state. */
interface ReplicaView {
  NodeId id();

  SimDisk disk();

  /** The replica's status, or null if it is not running. */
  @Nullable ReplicaStatus status();

  /** The replica's view of the ISR, or null if it is not leading. */
  @Nullable IsrState isrState();

  /** The storage id and incarnation that the replica believes it has. */
  Member actingAs();
}
