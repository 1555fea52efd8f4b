package io.rvi.isr.protocol;

import io.rvi.api.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides a controller's next change to a partition: an election, a leader move or a reassignment
 * step.
 */
final class NextState {
  private final ControllerConfig config;
  private final ClusterView cluster;
  private final Election election;
  private final Reassignment reassignment;

  NextState(
      ControllerConfig config, ClusterView cluster, Election election, Reassignment reassignment) {
    this.config = config;
    this.cluster = cluster;
    this.election = election;
    this.reassignment = reassignment;
  }

  /** The state that should replace the current one, or null if no change is due. */
  @Nullable PartitionState of(
      PartitionControl control, PartitionState state, WriteCounter writer, long nowMs) {
    boolean due = election.isDue(state);
    Election.Elected elected =
        due ? elect(control, state, nowMs) : replaceUnreachable(control, state);
    Placement placement = state.placement();
    if (elected == null) {
      Reassignment.Step step = due ? null : reassignment.next(control, state);
      if (step == null) {
        return null;
      }
      elected = step.elected();
      placement = step.placement();
    }
    return new PartitionState(
        state.topicId(),
        elected.leader(),
        state.leaderEpoch() + 1,
        elected.isr(),
        elected.elr(),
        writer.epoch(),
        writer.next(),
        placement);
  }

  private Election.@Nullable Elected elect(
      PartitionControl control, PartitionState state, long nowMs) {
    List<NodeId> replicas = control.replicas();
    Election.Elected elected = election.elect(state, replicas);
    // An absent replica may have the most complete log, or make an unclean election unnecessary.
    boolean waits =
        elected != null
            && state.electable().noneMatch(cluster::isVerified)
            && cluster.live(replicas).size() < replicas.size()
            && control.awaitReplicas(nowMs) < config.recoveryWaitMs();
    if (elected == null || waits) {
      control.doubt();
      return null;
    }
    return elected;
  }

  /**
   * Replaces a leader that the controller cannot reach, if the ISR is too small (R22). That leader
   * may need the replica on the controller's node to meet {@code min.insync.replicas}. Leadership
   * moves to an in-sync follower that responds to the controller, because such a follower has
   * working links to both the old leader and the controller's node.
   */
  private Election.@Nullable Elected replaceUnreachable(
      PartitionControl control, PartitionState state) {
    int required = HighWatermark.required(config.minInsyncReplicas(), control.replicas().size());
    if (state.isr().size() >= required
        || !control.isUnreachable(state.leader(), config.metadataRetryMs())) {
      return null;
    }
    for (NodeId node : control.replicas()) {
      Election.Elected moved = control.hasResponded(node) ? election.moveTo(state, node) : null;
      if (moved != null) {
        return moved;
      }
    }
    return null;
  }
}
