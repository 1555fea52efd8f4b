package io.rvi.isr.protocol;

/**
 * Decides when to delete a replica whose partition was reassigned to other nodes.
 *
 * <p>A read or a message may be stale: the partition may since have moved back, with this replica
 * in the ISR. Deletion therefore has two conditions. ZooKeeper must confirm, with a check that is
 * ordered among its writes, that the state that excludes this node is still the stored one. And the
 * replica must not have learned of a later state in the meantime.
 *
 * <p>The replica then cannot have served under a later state. It would have had to receive that
 * state as metadata first, and it can join the ISR only by fetching after that.
 */
final class Departure {
  private static final int NONE = -1;

  private final long retryMs;
  // The version of the newest state seen if it excludes this node (else NONE), its leader epoch,
  // and the version for which a confirmation was last requested.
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
   *     epoch is ignored even if ZooKeeper would confirm it: ZooKeeper may have been restored from
   *     an old backup, and this replica may be the only copy left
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

  /** Cancels a pending deletion if the accepted metadata is at least as new as the state seen. */
  void accept(int version) {
    if (version >= seen) {
      seen = NONE;
    }
  }

  /** Requests confirmation of the state that excludes this node, retrying periodically. */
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
