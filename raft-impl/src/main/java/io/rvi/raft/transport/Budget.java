package io.rvi.raft.transport;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An amount of memory that the connections of a node share. Thread-safe.
 *
 * <p>Whether a claim must wait does not depend on its size, so a large claim neither starves nor
 * holds up smaller ones, and an owner's claims are granted in order. An owner may take more only
 * while it holds less than is free. One that is stuck therefore leaves about half to the others.
 * However many are stuck, an owner may take more while it is within its allowance.
 *
 * <p>The memory in use exceeds the limit by at most the allowance and one claim for each owner.
 */
final class Budget {
  /** The owner of claims that need no protection from each other. It may use the whole budget. */
  static final Object ANYONE = new Object();

  /** Enough for over a hundred small appends, or for four full batches, to be in flight. */
  static final int ALLOWANCE_BYTES = 256 << 10;

  private final long bytesMax;

  // Guarded by this. Invariant: used is the sum of held, which has no zeros.
  private final Map<Object, Long> held = new HashMap<>();
  private final Set<Claim> waiting = new LinkedHashSet<>();
  private long used;

  private enum State {
    WAITING,
    GRANTED,
    RELEASED
  }

  /** A request for memory. Its holder must release it, whether or not it was granted. */
  final class Claim {
    private final Object owner;
    private final Runnable onGrant;
    private long bytes;
    private volatile State state = State.WAITING;

    private Claim(Object owner, long bytes, Runnable onGrant) {
      this.owner = owner;
      this.bytes = bytes;
      this.onGrant = onGrant;
    }

    boolean isGranted() {
      return state == State.GRANTED;
    }

    /** Whether any claim on the same budget is waiting. */
    boolean isContended() {
      return Budget.this.isContended();
    }

    /** Adds memory that is already in use to a granted claim. */
    void grow(long more) {
      synchronized (Budget.this) {
        bytes += more;
        add(owner, more);
      }
    }

    /** Returns the memory, or stops waiting for it. Releasing again has no effect. */
    void release() {
      end(this).forEach(next -> next.onGrant.run());
    }
  }

  Budget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * Claims at least one byte.
   *
   * @param onGrant runs on a releasing thread if the claim is granted after a wait; must not block
   */
  synchronized Claim claim(Object owner, long bytes, Runnable onGrant) {
    Claim claim = new Claim(owner, bytes, onGrant);
    if (mayTakeMore(owner)) {
      grant(claim);
    } else {
      waiting.add(claim);
    }
    return claim;
  }

  /** Claims memory for {@link #ANYONE}, or returns null if there is no room for it. */
  synchronized @Nullable Claim claimNow(long bytes) {
    return hasRoom(bytes) ? claim(ANYONE, bytes, () -> {}) : null;
  }

  synchronized boolean isContended() {
    return !waiting.isEmpty();
  }

  /** Whether this many bytes fit within the limit, or would be the only ones in use. */
  synchronized boolean hasRoom(long bytes) {
    return used == 0 || used + bytes <= bytesMax;
  }

  private boolean mayTakeMore(Object owner) {
    long free = bytesMax - used;
    return ANYONE.equals(owner)
        ? free > 0
        : held.getOrDefault(owner, 0L) < Math.max(ALLOWANCE_BYTES, free);
  }

  private void grant(Claim claim) {
    add(claim.owner, claim.bytes);
    claim.state = State.GRANTED;
  }

  private void add(Object owner, long bytes) {
    used += bytes;
    if (held.merge(owner, bytes, Long::sum) == 0) {
      held.remove(owner);
    }
  }

  /** Ends a claim, and returns the claims that this has granted. */
  private synchronized List<Claim> end(Claim claim) {
    if (claim.state == State.GRANTED) {
      add(claim.owner, -claim.bytes);
    }
    claim.state = State.RELEASED;
    if (waiting.isEmpty()) {
      return List.of();
    }
    waiting.remove(claim);
    List<Claim> granted = new ArrayList<>();
    for (Iterator<Claim> queue = waiting.iterator(); queue.hasNext(); ) {
      Claim next = queue.next();
      if (mayTakeMore(next.owner)) {
        queue.remove();
        grant(next);
        granted.add(next);
      }
    }
    return granted;
  }
}
