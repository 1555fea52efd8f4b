package io.rvi.isr.protocol;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The effects of one turn, which is one pass of a replica over its queued events. The effects are
 * grouped into three steps that must run in order. The shell (the code that executes them) reuses
 * one instance and clears it before each turn.
 *
 * <ol>
 *   <li>{@link #persist()}, in order and BEFORE anything is sent, because messages may refer to the
 *       data. Writes are complete at the end of this step; fsyncs have only been requested.
 *   <li>{@link #send()}, in order, AFTER all of step 1. If anything in step 1 failed, nothing may
 *       be sent.
 *   <li>{@link #acknowledge()}, in order, AFTER all of step 2. If anything in step 1 failed, each
 *       response is replaced with a storage error.
 * </ol>
 *
 * <p>After a failure in step 1, the next event that the shell delivers to the replica must be
 * {@code ReplicaEvent.IoFailed}.
 */
public final class Effects {
  private final List<ReplicaEffect.Persist> persist = new ArrayList<>();
  private final List<ReplicaEffect.Send> send = new ArrayList<>();
  private final List<ReplicaEffect.Acknowledge> acknowledge = new ArrayList<>();
  private boolean turnWanted;

  /**
   * Returns the storage effects (step 1). The list is a view, so its contents change in the next
   * turn.
   */
  public List<ReplicaEffect.Persist> persist() {
    return Collections.unmodifiableList(persist);
  }

  /**
   * Returns the messages to send (step 2). The list is a view, so its contents change in the next
   * turn.
   */
  public List<ReplicaEffect.Send> send() {
    return Collections.unmodifiableList(send);
  }

  /**
   * Returns the client responses and local notifications (step 3). The list is a view, so its
   * contents change in the next turn.
   */
  public List<ReplicaEffect.Acknowledge> acknowledge() {
    return Collections.unmodifiableList(acknowledge);
  }

  /**
   * Whether the shell should run another turn in a millisecond, even if no event arrives. If the
   * shell runs no such turn, the delayed work happens on the next tick.
   */
  public boolean isTurnWanted() {
    return turnWanted;
  }

  /** Resets this instance for the next turn. */
  public void clear() {
    turnWanted = false;
    persist.clear();
    send.clear();
    acknowledge.clear();
  }

  public void askForTurn(boolean wanted) {
    turnWanted |= wanted;
  }

  public void add(ReplicaEffect.Persist effect) {
    persist.add(effect);
  }

  public void add(ReplicaEffect.Send effect) {
    send.add(effect);
  }

  public void add(ReplicaEffect.Acknowledge effect) {
    acknowledge.add(effect);
  }
}
