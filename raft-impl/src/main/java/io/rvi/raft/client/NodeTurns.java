package io.rvi.raft.client;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Lets a client's partitions take turns at one node while that node is overloaded.
 *
 * <p>Each busy Raft group keeps several threads runnable. With dozens of them, heartbeats and the
 * garbage collector wait so long for a core that followers start elections, whose resent appends
 * add more load. Records that wait here instead cost the node nothing, and leave in larger batches.
 *
 * <p>There is no limit at first. It halves when responses become slower than the node's best, and
 * grows by one per round otherwise. A distant node is slow at any load, so it is not limited.
 * Thread-safe; times are monotonic.
 */
final class NodeTurns {
  /** So that the node has work while a response travels back. */
  private static final int LIMIT_MIN = 2;

  private final long toleranceNanos;
  private final BooleanSupplier mayLimit;
  private final Set<Turn> waiting = new LinkedHashSet<>();

  /** Turns that are granted or in use. Below the limit only while nobody waits. */
  private int held;

  private double limit = Double.POSITIVE_INFINITY;
  private long unloadedNanos = Long.MAX_VALUE;
  private boolean wasCut;
  private long cutAtNanos;

  private enum State {
    IDLE,
    WAITING,
    GRANTED,
    IN_USE
  }

  /** The node counts as overloaded when a response takes {@code tolerance} longer than usual. */
  NodeTurns(Duration tolerance, BooleanSupplier mayLimit) {
    this.toleranceNanos = tolerance.toNanos();
    this.mayLimit = mayLimit;
  }

  /** Adjusts the limit to the response time of a stored batch. */
  synchronized void responded(long sentNanos, long nowNanos) {
    long tookNanos = nowNanos - sentNanos;
    unloadedNanos = Math.min(unloadedNanos, tookNanos);
    if (wasCut && sentNanos - cutAtNanos < 0) {
      return; // It reflects the load before the last cut.
    }
    if (tookNanos - unloadedNanos <= toleranceNanos) {
      limit += 1 / limit;
      grant();
    } else if (held <= LIMIT_MIN || !mayLimit.getAsBoolean()) {
      unloadedNanos = tookNanos; // Too few partitions are busy to be the cause.
    } else {
      limit = Math.max(LIMIT_MIN, Math.min(limit, held) / 2);
      wasCut = true;
      cutAtNanos = nowNanos;
    }
  }

  private void grant() {
    for (Iterator<Turn> next = waiting.iterator(); next.hasNext() && held + 1 <= limit; ) {
      Turn turn = next.next();
      next.remove();
      held++;
      turn.state = State.GRANTED;
      turn.onGrant.run();
    }
  }

  /** One partition's place at this node. */
  final class Turn {
    private final Runnable onGrant;
    private State state = State.IDLE;

    /** {@code onGrant} runs under a lock, so it must only schedule the next {@link #take}. */
    Turn(Runnable onGrant) {
      this.onGrant = onGrant;
    }

    /** Ends the turn in use, if any, and starts another. If false, the partition is queued. */
    boolean take() {
      synchronized (NodeTurns.this) {
        if (state == State.IN_USE) {
          release();
        }
        if (state == State.IDLE && held + 1 > limit) {
          waiting.add(this);
          state = State.WAITING;
        } else if (state != State.WAITING) {
          held += state == State.IDLE ? 1 : 0;
          state = State.IN_USE;
        }
        return state == State.IN_USE;
      }
    }

    /** Whether a partition may add to its batches in flight, or must let them drain first. */
    boolean mayPipeline() {
      synchronized (NodeTurns.this) {
        return !wasCut || (state == State.IN_USE && waiting.isEmpty() && held <= limit);
      }
    }

    /** Gives up the turn, or the place in the queue. */
    void release() {
      synchronized (NodeTurns.this) {
        if (state == State.WAITING) {
          waiting.remove(this);
        } else if (state != State.IDLE) {
          held--;
        }
        state = State.IDLE;
        grant();
      }
    }

    /**
     * Gives up a turn whose batch gets no response, and raises the limit. A stalled partition thus
     * does not hold up the others, and all of them soon notice a node that has fallen silent.
     */
    void stalled() {
      synchronized (NodeTurns.this) {
        if (wasCut && state == State.IN_USE) {
          limit++;
          release();
        }
      }
    }
  }
}
