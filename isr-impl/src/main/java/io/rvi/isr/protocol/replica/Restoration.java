package io.rvi.isr.protocol.replica;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.Placement;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.VersionedState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a partition whose state in ZooKeeper was restored from a backup (R24).
 *
 * <p>A replica's <em>accepted epoch</em> is the highest leader epoch that it has durably entered.
 * If a replica reads a state whose epoch is lower than its accepted epoch, it tries to replace that
 * state by compare-and-set. If the read was merely stale, the write fails. If the write succeeds,
 * ZooKeeper has gone back in time, and neither the stored ISR nor the stored assignment can be
 * trusted. The new state assigns the partition to every node, makes the writer the only electable
 * replica, and stores the rank of the writer's log. A replica with a higher rank takes over in the
 * same way, and the other replicas fetch from the leader. Once all of them have fetched, the {@link
 * LogComparison} ends the recovery, and an ordinary reassignment removes the extra replicas.
 *
 * <p>Logs are ranked first by their newest epoch, even if that epoch has no records, and then by
 * their log end. The leader of the last epoch that started has every committed record, and no other
 * replica outranks it.
 */
final class Restoration {
  private final ReplicaLog log;
  private final StateWriter writer;

  // The newest state that this process has read or received. The two lists below are the
  // partition's original replicas and all nodes of the cluster.
  private @Nullable VersionedState newest;
  private List<NodeId> created = List.of();
  private List<NodeId> nodes = List.of();

  // The first epoch that this process took part in.
  private long firstEpoch = Long.MAX_VALUE;

  Restoration(ReplicaLog log, ReplicaConfig config) {
    this.log = log;
    writer = new StateWriter(config);
  }

  void see(ReplicaEvent.StateSeen seen) {
    if (!seen.nodes().isEmpty()) {
      created = seen.created();
      nodes = seen.nodes();
    }
    observe(seen.state());
  }

  void observe(VersionedState state) {
    if (newest == null || state.version() > newest.version()) {
      newest = state;
    }
  }

  /**
   * Whether ZooKeeper is known to have stored a later epoch. This check keeps a replica from
   * following a deposed leader even if the replica has forgotten its accepted epoch because its
   * disk was restored.
   */
  boolean isSuperseded(long epoch) {
    return newest != null && epoch < newest.state().leaderEpoch();
  }

  /**
   * Whether this replica may take the role that a state gives it. During a recovery, the replica
   * must not follow a leader with a lower rank, because fetching would tell the leader that the
   * replica accepts the leader's log.
   */
  boolean admits(PartitionState state) {
    if (state.restored() != null) {
      return !hasNewRecords() && !outranks(state);
    }
    firstEpoch = Math.min(firstEpoch, state.leaderEpoch());
    return true;
  }

  /**
   * Whether records were written both before and after the restore, so that no log has all of them.
   */
  boolean hasTwoHistories() {
    return newest != null && newest.state().restored() != null && hasNewRecords();
  }

  private boolean hasNewRecords() {
    return log.lastAppendedEpoch() >= firstEpoch;
  }

  void answered(ReplicaEvent.ProposalAnswered answer, long nowMs) {
    writer.answered(answer, nowMs);
  }

  /**
   * Proposes a recovery state if one is needed. Runs after each batch of events, unless the replica
   * is leading, following, comparing logs or shutting down.
   */
  void settle(Member self, long nowMs, Effects out) {
    VersionedState stored = newest;
    // The log must be durable before this replica becomes the only electable one.
    if (stored == null || hasNewRecords() || log.counted() < log.logEnd()) {
      return;
    }
    PartitionState state = stored.state();
    boolean behind = state.leaderEpoch() < log.acceptedEpoch();
    boolean due =
        state.restored() == null ? behind && !nodes.isEmpty() : behind || takesOver(state, self);
    if (due) {
      String name = self.node() + "." + self.incarnation() + ".restore";
      writer.propose(name, stored, nonce -> next(state, self, nonce), nowMs, out);
    }
  }

  private PartitionState next(PartitionState state, Member self, Nonce nonce) {
    boolean first = state.restored() == null;
    boolean claims = first || takesOver(state, self);
    Member leader = claims ? self : state.leaderMember();
    return new PartitionState(
        state.topicId(),
        leader.node(),
        Math.max(state.leaderEpoch(), log.acceptedEpoch()) + 1,
        List.of(leader),
        List.of(),
        state.controllerEpoch(),
        nonce,
        first ? onAllNodes(state.placement()) : state.placement(),
        state.prefix(),
        claims ? rank() : state.restored());
  }

  private Placement onAllNodes(@Nullable Placement stored) {
    return (stored == null ? new Placement(created, List.of(), List.of()) : stored).from(nodes);
  }

  /**
   * Whether this replica should claim leadership of the recovery. Returns true if the rank of its
   * log is higher than the stored rank. Also returns true if the stored rank describes storage that
   * this node has since lost, because the ranking must then start again.
   */
  private boolean takesOver(PartitionState state, Member self) {
    boolean replaced =
        state.leader().equals(self.node()) && !state.leaderMember().sameStorage(self);
    return replaced || outranks(state);
  }

  private boolean outranks(PartitionState state) {
    OffsetAndEpoch best = state.restored();
    return best != null && LogComparison.COMPLETENESS.compare(rank(), best) > 0;
  }

  private OffsetAndEpoch rank() {
    return new OffsetAndEpoch(log.logEnd(), log.epochs().latestEpoch());
  }
}
