package io.rvi.client;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Limits how many of a client's partitions send to one node at a time while that node is
 * overloaded. A partition must hold a <em>turn</em> to send.
 *
 * <p>A node spends most of its time per batch and not per record. Records that wait in the client
 * cost it nothing, and are sent in larger batches, whereas a batch that waits in the node cannot
 * grow. Dozens of busy partitions can also keep so many of a node's threads runnable that its
 * heartbeats are late.
 *
 * <p>There is no limit at first. The limit halves when all responses take much longer than the
 * node's best response time, and otherwise grows by one per round trip. A node that is merely far
 * away is equally slow at any load, so it causes no limit.
 */
final class NodeTurns {
  /**
   * The minimum limit. With two turns, the node can work for one partition while a response travels
   * back to the other.
   */
  private static final int LIMIT_MIN = 2;

  /**
   * An overload delays every response, whereas an uneven disk or link lets some through quickly.
   * Even if half of all responses are slow by chance, so many in a row practically never are.
   */
  private static final int SLOW_IN_A_ROW = 16;

  /** A delay below this is scheduling noise, even on the fastest node. */
  private static final long TOLERANCE_NANOS_MIN = 1_000_000;

  private final long toleranceNanosMax;
  private final BooleanSupplier mayLimit;
  private final Set<Turn> waiting = new LinkedHashSet<>();

  /**
   * The number of turns that are granted or in use. A partition waits in the queue only while the
   * limit allows no further turn.
   */
  private int held;

  private double limit = Double.POSITIVE_INFINITY;
  private long unloadedNanos = Long.MAX_VALUE;
  private long slowInARow;
  private boolean wasCut;
  private long cutAtNanos;

  private enum State {
    IDLE,
    WAITING,
    GRANTED,
    IN_USE
  }

  /**
   * Creates an instance with no limit yet. The node counts as overloaded when its response times
   * are twice its best one, or exceed that by more than {@code toleranceMax}. The limit is lowered
   * only while {@code mayLimit} returns true.
   */
  NodeTurns(Duration toleranceMax, BooleanSupplier mayLimit) {
    this.toleranceNanosMax = toleranceMax.toNanos();
    this.mayLimit = mayLimit;
  }

  /** Adjusts the limit, based on how long the node took to acknowledge a batch as stored. */
  void responded(long sentNanos, long nowNanos) {
    long tookNanos = nowNanos - sentNanos;
    unloadedNanos = Math.min(unloadedNanos, tookNanos);
    long toleranceNanos = Math.min(toleranceNanosMax, Math.max(TOLERANCE_NANOS_MIN, unloadedNanos));
    boolean isSlow = tookNanos - unloadedNanos > toleranceNanos;
    slowInARow = isSlow ? slowInARow + 1 : 0;
    if (wasCut && sentNanos - cutAtNanos < 0) {
      return; // This batch was sent before the limit was last lowered.
    }
    if (!isSlow) {
      limit += 1 / limit;
      grant();
    } else if (held <= LIMIT_MIN || !mayLimit.getAsBoolean()) {
      unloadedNanos = tookNanos; // Too few partitions are busy to have caused the delay.
    } else if (slowInARow >= SLOW_IN_A_ROW) {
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

  /** One partition's turn at this node, or its place in the queue for a turn. */
  final class Turn {
    private final Runnable onGrant;
    private State state = State.IDLE;

    /**
     * Creates an idle turn. {@code onGrant} runs when the turn is granted. It runs within another
     * partition's call, so it must do no more than schedule the next {@link #take}.
     */
    Turn(Runnable onGrant) {
      this.onGrant = onGrant;
    }

    /**
     * Ends the turn in use, if any, and tries to start another. Returns false if the partition must
     * wait in the queue.
     */
    boolean take() {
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

    /**
     * Whether the partition may send another batch while others are in flight. If not, it must wait
     * for those batches to complete.
     */
    boolean mayPipeline() {
      return !wasCut || (state == State.IN_USE && waiting.isEmpty() && held <= limit);
    }

    /** Gives up the turn, or the place in the queue. */
    void release() {
      if (state == State.WAITING) {
        waiting.remove(this);
      } else if (state != State.IDLE) {
        held--;
      }
      state = State.IDLE;
      grant();
    }

    /**
     * Releases the turn because its batch has received no response, and raises the limit by one.
     * This keeps a stalled partition from blocking the others. If the whole node has stopped
     * responding, releasing the turn also lets the other partitions notice the silence soon.
     */
    void stalled() {
      if (wasCut && state == State.IN_USE) {
        limit++;
        release();
      }
    }
  }
}
