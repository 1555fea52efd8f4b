package io.rvi.raft.transport.internal.tcp;

import io.rvi.raft.link.internal.tcp.Frame;
import io.rvi.raft.link.internal.tcp.FrameDecoder;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Claims memory for each request of one connection before its body is read. Small requests without
 * records need no claim, so heartbeats, votes and queries pass while the budgets are used up. Only
 * the network thread accesses this object.
 */
final class Admission implements FrameDecoder.Gate {
  private final Budgets budgets;
  private final Runnable onGrant;

  /** The claim of the request that is arriving. */
  private Budget.@Nullable Claim claim;

  private boolean closed;

  /** Creates a gate that calls {@code onGrant}, on any thread, when a wait has ended. */
  Admission(Budgets budgets, Runnable onGrant) {
    this.budgets = budgets;
    this.onGrant = onGrant;
  }

  @Override
  public boolean admits(Frame.Kind kind, int bodyBytes, ByteBuffer head) {
    if (closed) {
      return false;
    }
    if (claim == null) {
      if (head.remaining() == bodyBytes && !RequestHead.hasRecords(kind, head.duplicate())) {
        return true;
      }
      long bytes = (long) bodyBytes + Budgets.OVERHEAD_BYTES;
      // A write waits for other nodes, so one group can be stuck while the others are healthy.
      // Entries wait only for this node's disk.
      claim =
          kind == Frame.Kind.CLIENT
              ? budgets.writes().claim(RequestHead.group(head), bytes, onGrant)
              : budgets.entries().claim(Budget.ANYONE, bytes, onGrant);
    }
    return claim.isGranted();
  }

  /** Hands over the claim of the request that has just been decoded. */
  Budget.@Nullable Claim take() {
    Budget.Claim taken = claim;
    claim = null;
    return taken;
  }

  boolean isWaiting() {
    return claim != null && !claim.isGranted();
  }

  /** Whether an incomplete request holds memory. */
  boolean isHolding() {
    return claim != null && claim.isGranted();
  }

  /** Whether an incomplete request holds memory that another connection is waiting for. */
  boolean isInTheWay() {
    return claim != null && claim.isGranted() && claim.isContended();
  }

  void close() {
    closed = true;
    Budget.Claim last = take();
    if (last != null) {
      last.release();
    }
  }
}
