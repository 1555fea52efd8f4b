package io.rvi.isr.protocol.controller;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.EpochHistory;
import io.rvi.isr.protocol.HighWatermark;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.Placement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides a controller's next change to a partition: an election, a leader move or a reassignment
 * step.
 */
final class NextState {
  /**
   * How many retry intervals the controller waits for a leader to readmit a running eligible
   * replica to the ISR. Such a replica lacks only uncommitted records, so it catches up within a
   * few round trips unless it is cut off from the leader.
   */
  private static final int READMISSION_RETRIES = 10;

  /**
   * The maximum number of times that the wait for readmission is doubled. The wait doubles after
   * each leader replacement that did not help. The wait grows because the links may only be slow,
   * and each replacement interrupts the followers' catch-up.
   */
  private static final int DOUBLINGS_MAX = 4;

  /**
   * The rank of an empty log, which is the lowest. While a partition recovers after ZooKeeper was
   * restored from a backup, its state stores the rank (newest epoch, then log end) of the leader's
   * log, and any replica whose log ranks higher takes over. If the controller changes the leader
   * meanwhile, it stores this value, because the old rank described the previous leader's log.
   */
  private static final OffsetAndEpoch RANKLESS = new OffsetAndEpoch(0, EpochHistory.NO_EPOCH);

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
        due ? elect(control, state, nowMs) : replaceCutOff(control, state, nowMs);
    Placement placement = state.placement();
    if (elected == null) {
      Reassignment.Step step =
          due || state.restored() != null ? null : reassignment.next(control, state);
      if (step == null) {
        return null;
      }
      elected = step.elected();
      placement = step.placement();
    }
    // An electable replica needs the prefix to tell whether its log is an old copy. If unclean
    // elections are enabled, that replica erases the prefix itself (R27).
    boolean unclean =
        config.uncleanElection() && elected.isr().stream().noneMatch(state::isElectable);
    return new PartitionState(
        state.topicId(),
        elected.leader(),
        state.leaderEpoch() + 1,
        elected.isr(),
        elected.elr(),
        writer.epoch(),
        writer.next(),
        placement,
        unclean ? null : state.prefix(),
        state.restored() == null
                || elected.isr().stream().anyMatch(state.leaderMember()::sameStorage)
            ? state.restored()
            : RANKLESS);
  }

  private Election.@Nullable Elected elect(
      PartitionControl control, PartitionState state, long nowMs) {
    List<NodeId> replicas = control.replicas();
    Election.Elected elected = election.elect(state, replicas);
    // Wait for absent replicas before an unclean election. One of them may have the most complete
    // log, or make the unclean election unnecessary.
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
   * Replaces a leader whose ISR is too small because of broken links (R25). There are two cases.
   *
   * <p>If the controller cannot reach the leader, the leader may be unable to use the replica on
   * the controller's node. Leadership then moves to an in-sync follower that responds to the
   * controller, because that follower has working links to both nodes.
   *
   * <p>The leader may also be cut off from replicas that are enough to serve by themselves. The
   * controller cannot see those links, so it tries the eligible replicas in turn.
   */
  private Election.@Nullable Elected replaceCutOff(
      PartitionControl control, PartitionState state, long nowMs) {
    int required = HighWatermark.required(config.minInsyncReplicas(), control.replicas().size());
    if (state.isr().size() >= required) {
      return null;
    }
    List<NodeId> others = new ArrayList<>(control.replicas());
    Collections.rotate(others, -others.indexOf(state.leader()));
    others.remove(state.leader());
    boolean unreachable = control.isUnreachable(state.leader(), config.metadataRetryMs());
    List<NodeId> responding = others.stream().filter(control::hasResponded).toList();
    for (NodeId node : unreachable ? responding : List.<NodeId>of()) {
      Election.Elected moved = election.moveTo(state, node);
      if (moved != null) {
        return moved;
      }
    }
    Election.Elected eligible =
        cluster.live(others).size() < required ? null : election.moveToEligible(state, others);
    long waitedMs = control.awaitReadmission(eligible != null, nowMs);
    // A leader that has not written the state in its epoch may still be waiting, for up to
    // recoveryWaitMs, to compare its log with the others. Allow twice that time, because a replica
    // that appears late restarts the leader's wait.
    long recoveryMs = Math.min(config.recoveryWaitMs(), Long.MAX_VALUE / 4); // Avoids overflow.
    long comparisonMs = control.hasLeaderWritten() ? 0 : 2 * recoveryMs;
    long readmissionMs = READMISSION_RETRIES * config.metadataRetryMs();
    int doublings = Math.min(DOUBLINGS_MAX, control.futileReplacements(state, readmissionMs));
    if (waitedMs < (readmissionMs << doublings) + comparisonMs) {
      return null;
    }
    control.noteReplacement(state, doublings, nowMs);
    return eligible;
  }
}
