package io.rvi.isr.protocol.replica;

import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.ReplicationRules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The newest metadata that a replica has accepted. It is never replaced by older metadata (R11),
 * and it is not persisted. After a restart, the replica still rejects metadata of earlier leader
 * epochs, because it does persist the highest epoch that it has accepted (R19).
 */
final class AcceptedMetadata {
  private final ReplicaLog log;
  private final ReplicationRules rules;
  private final Restoration restoration;
  private @Nullable Metadata metadata;
  private long controllerEpoch = -1;

  /** The result of comparing received metadata with the metadata that was already accepted. */
  enum Change {
    REJECTED,
    /**
     * The metadata has the current epoch and contains nothing new, except perhaps the list of
     * running replicas.
     */
    REPEATED,
    UPDATED,
    NEW_EPOCH
  }

  AcceptedMetadata(ReplicaLog log, ReplicationRules rules, Restoration restoration) {
    this.log = log;
    this.rules = rules;
    this.restoration = restoration;
  }

  Change accept(Metadata received, Replica replica) {
    boolean forMe =
        !received.isFromControllerBefore(controllerEpoch)
            && received.current().state().topicId().equals(replica.topicId())
            && (received.incarnation() == replica.self().incarnation()
                || !rules.incarnationMatters());
    if (!forMe) {
      return Change.REJECTED;
    }
    controllerEpoch = Math.max(controllerEpoch, received.controllerEpoch());
    restoration.observe(received.current());
    long epoch = received.current().state().leaderEpoch();
    if (metadata == null && (epoch < log.acceptedEpoch() || restoration.isSuperseded(epoch))) {
      // Reject the metadata, because a later epoch is known to have begun. The leader of the older
      // epoch may be unaware that it was deposed, and may lack records that were committed since
      // then (R11, R19).
      return Change.REJECTED;
    }
    if (metadata == null || epoch > epoch()) {
      metadata = received;
      return Change.NEW_EPOCH;
    }
    if (epoch == epoch() && received.isNewerThan(metadata)) {
      metadata = received;
      return Change.UPDATED;
    }
    return epoch == epoch() ? Change.REPEATED : Change.REJECTED;
  }

  /** The leader epoch in the accepted metadata, or -1 if no metadata has been accepted yet. */
  long epoch() {
    return metadata == null ? -1 : metadata.current().state().leaderEpoch();
  }

  /** The version of the partition's state, or -1 if no metadata has been accepted yet. */
  int version() {
    return metadata == null ? -1 : metadata.current().version();
  }

  ReplicaStatus status(ReplicaStatus.Role role, @Nullable LeaderState leader) {
    PartitionState state = metadata == null ? null : metadata.current().state();
    List<Member> inSync = state == null ? List.of() : state.isr();
    return new ReplicaStatus(
        role,
        epoch(),
        leader == null ? inSync : leader.isrState().committed(),
        log.highWatermark(),
        log.durableOffset(),
        log.logEnd(),
        leader == null ? 0 : leader.waiting());
  }
}
