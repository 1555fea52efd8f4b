package io.rvi.isr.protocol.replica;

import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.VersionedState;

/**
 * Decides when to delete a replica whose partition was reassigned to other nodes.
 *
 * <p>A read or a message may be stale: the partition may since have moved back, with this replica
 * in the ISR. Deletion therefore has two conditions. First, ZooKeeper must confirm that it still
 * stores the state that excludes this node. That check is ordered with ZooKeeper's writes, so it
 * cannot be stale. Second, the replica must not have learned of a later state in the meantime.
 *
 * <p>If both conditions hold, the replica cannot have served under a later state. To lead or follow
 * under a later state, the replica must first receive that state as metadata. Only then can it
 * fetch and join the ISR.
 */
final class Departure {
  private static final int NONE = -1;

  private final long retryMs;
  // `seen` is the version of the newest state read, or NONE if no deletion is pending. `seenEpoch`
  // is that state's leader epoch. `asked` is the last version that ZooKeeper was asked to confirm.
  private int seen = NONE;
  private long seenEpoch = NONE;
  private int asked = NONE;
  private long askedMs;

  Departure(long retryMs) {
    this.retryMs = retryMs;
  }

  /**
   * Records a partition state that the node read from ZooKeeper.
   *
   * @param known the version of the newest accepted metadata, or -1 if there is none
   * @param acceptedEpoch the latest epoch that this replica took part in. A state from an earlier
   *     epoch is ignored even if ZooKeeper would confirm that state, because ZooKeeper may have
   *     been restored from an old backup, and this replica may be the only copy left
   */
  void see(VersionedState state, Replica self, int known, long acceptedEpoch) {
    boolean newer =
        state.state().topicId().equals(self.topicId())
            && state.state().leaderEpoch() >= acceptedEpoch
            && state.version() > Math.max(seen, known);
    if (newer) {
      seen = state.state().excludes(self.self().node()) ? state.version() : NONE;
      seenEpoch = state.state().leaderEpoch();
    }
  }

  /** The leader epoch of the newest state seen. */
  long epoch() {
    return seenEpoch;
  }

  /**
   * Cancels a pending deletion if the accepted metadata is at least as new as the newest state read
   * from ZooKeeper.
   */
  void accept(int version) {
    if (version >= seen) {
      seen = NONE;
    }
  }

  /**
   * Asks ZooKeeper to confirm that it still stores the state that excludes this node. Repeats the
   * request periodically.
   */
  void settle(long nowMs, Effects out) {
    boolean due = seen != NONE && (asked != seen || nowMs - askedMs >= retryMs);
    if (due) {
      asked = seen;
      askedMs = nowMs;
      out.add(new ReplicaEffect.ConfirmState(seen));
    }
  }

  /** Whether this result confirms the pending deletion. */
  boolean confirmed(ReplicaEvent.StateConfirmed answer) {
    return answer.confirmed() && seen != NONE && answer.version() == seen;
  }
}
