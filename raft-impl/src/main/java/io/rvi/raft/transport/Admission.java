package io.rvi.raft.transport;

import io.rvi.raft.link.Frame;
import io.rvi.raft.link.FrameDecoder;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Claims memory for each request of one connection. A request claims heap only once it is complete,
 * so a slow sender holds nothing that a complete request needs. Small requests without records need
 * no claim, so heartbeats, votes and queries pass while the budgets are used up. Only the network
 * thread accesses this object.
 */
final class Admission implements FrameDecoder.Gate {
  /**
   * The owner of all uploads whose first part took longer than a check's period. However many there
   * are, they leave half of the budget to those that could complete at once.
   */
  private static final Object SLOW = new Object();

  private final Budgets budgets;
  private final Runnable onGrant;

  // The claims of the next request, for its parts and for the whole.
  private Budget.@Nullable Claim upload;
  private Budget.@Nullable Claim claim;

  private int checksWhileArriving;
  private boolean closed;

  /** Creates a gate that calls {@code onGrant}, on any thread, when a wait has ended. */
  Admission(Budgets budgets, Runnable onGrant) {
    this.budgets = budgets;
    this.onGrant = onGrant;
  }

  /** Nodes are few and send one message at a time, so clients never hold up their messages. */
  @Override
  public boolean mayGather(Frame.Kind kind, int bodyBytes, ByteBuffer head) {
    if (closed) {
      return false;
    }
    if (kind != Frame.Kind.CLIENT) {
      return true;
    }
    if (upload == null) {
      Object owner = checksWhileArriving > 1 ? SLOW : RequestHead.group(head);
      upload = budgets.uploads().claim(owner, bodyBytes, onGrant);
    }
    return upload.isGranted();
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

  /** Records that a periodic check has found the node waiting for the rest of a request. */
  void stillArriving() {
    checksWhileArriving++;
  }

  /** Hands over the claim of the request that has just been decoded. */
  Budget.@Nullable Claim take() {
    checksWhileArriving = 0;
    if (upload != null) {
      upload.release();
      upload = null;
    }
    Budget.Claim taken = claim;
    claim = null;
    return taken;
  }

  boolean isWaiting() {
    Budget.Claim latest = claim != null ? claim : upload;
    return latest != null && !latest.isGranted();
  }

  /** Whether an incomplete request holds memory that another connection is waiting for. */
  boolean isInTheWay() {
    return upload != null && upload.isGranted() && upload.isContended();
  }

  void close() {
    closed = true;
    Budget.Claim last = take();
    if (last != null) {
      last.release();
    }
  }
}
