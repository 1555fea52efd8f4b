package io.rvi.raft.membership;

import io.rvi.api.NodeId;
import io.rvi.raft.replica.HandOver;
import io.rvi.raft.replica.LocalReplicas;
import io.rvi.raft.replica.LogHeap;
import io.rvi.raft.replica.Timers;
import io.rvi.raft.storage.GroupEntry;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.Row;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.NodeSpec;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically returns leadership to the preferred leaders. Otherwise failures and restarts would
 * eventually leave one node leading everything. Ratis rejects writes during a transfer, so groups
 * are transferred one at a time, and only to a replica that is caught up. If this node refuses
 * appends because its heap is full, this class transfers leadership to any replica whose node still
 * has room on its heap.
 */
public final class PreferredLeaderElection {
  private static final Logger LOG = LoggerFactory.getLogger(PreferredLeaderElection.class);

  private static final long HEAP_CHECK_S = 2;

  private final NodeSpec spec;
  private final LogHeap heap;
  private final LocalReplicas localReplicas;
  private final ReplicaReconciler replicas;
  private final HandOver handOver;
  private final ScheduledThreadPoolExecutor thread;

  /** Transfers no leadership until {@link #start}. */
  public PreferredLeaderElection(
      NodeSpec spec,
      LocalReplicas localReplicas,
      ReplicaReconciler replicas,
      HandOver handOver,
      LogHeap heap) {
    this.heap = heap;
    this.spec = spec;
    this.localReplicas = localReplicas;
    this.replicas = replicas;
    this.handOver = handOver;
    this.thread = Timers.create(spec.id(), "leaders");
  }

  /**
   * Starts the periodic checks. The heap is checked even if the settings disable the return to
   * preferred leaders.
   */
  public void start() {
    var unusedCheck =
        thread.scheduleWithFixedDelay(
            this::leaveIfFull, HEAP_CHECK_S, HEAP_CHECK_S, TimeUnit.SECONDS);
    long periodMs = spec.settings().get(CommonSettings.LEADER_BALANCE).toMillis();
    if (periodMs > 0) {
      var unused =
          thread.scheduleWithFixedDelay(this::poll, periodMs, periodMs, TimeUnit.MILLISECONDS);
    }
  }

  public void close() {
    Timers.end(thread, spec.id() + "-leaders");
  }

  /**
   * Transfers the leadership of this node's groups if this node's heap is full. A follower whose
   * heap is also full is not chosen, because such a follower does not report that it has caught up.
   */
  private void leaveIfFull() {
    if (heap.refusalAsLeader().isEmpty()) {
      return;
    }
    try {
      for (RaftServer.Division led : localReplicas.led()) {
        led.getRaftConf().getCurrentPeers().forEach(peer -> handOver.ifCaughtUp(led, peer.getId()));
      }
    } catch (RuntimeException e) {
      LOG.info("{}: giving up the leadership of its groups: {}", spec.id(), e.toString());
    }
  }

  private void poll() {
    for (GroupEntry entry : localReplicas.created()) {
      try {
        Optional<NodeId> preferred = preferred(entry);
        Optional<RaftServer.Division> led =
            localReplicas.division(entry).filter(division -> division.getInfo().isLeaderReady());
        if (preferred.isPresent() && led.isPresent()) {
          handOver.ifCaughtUp(led.get(), Names.peer(preferred.get()));
        }
      } catch (RuntimeException e) {
        LOG.info("{}: returning the leadership of {}: {}", spec.id(), entry.name(), e.toString());
      }
    }
  }

  /**
   * Returns the group's preferred leader, or empty if that is this node or if the partition is
   * being reassigned.
   */
  private Optional<NodeId> preferred(GroupEntry entry) {
    Row row = entry.isCatalog() ? null : replicas.row(entry);
    return row != null && row.replicas().equals(row.target())
        ? Optional.of(row.target().get(0)).filter(first -> !first.equals(spec.id()))
        : Optional.empty();
  }
}
