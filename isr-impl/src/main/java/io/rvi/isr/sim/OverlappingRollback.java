package io.rvi.isr.sim;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.replica.ReplicaEvent;
import io.rvi.isr.protocol.replica.ReplicaStatus;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Rolls back a follower's storage, and impairs the leader's links or disk for a long time. The
 * impairment far outlasts {@code recoveryWaitMs}, the time for which an elected replica waits to
 * compare its log with another before it leads. The impaired leader may have the only remaining
 * copy of the newest committed records. Apart from one possible immediate restart, that leader
 * keeps running and can reach either ZooKeeper or its peers, so no record may be lost (rule R26 in
 * {@code isr-impl/README.md}).
 */
final class OverlappingRollback {
  private static final int RECOVERY_WAITS = 12;

  private enum Hindrance {
    SLOW_LINKS,
    NO_INBOUND,
    NO_PEERS,
    NO_ZOOKEEPER,
    FULL_DISK
  }

  private final SimCluster cluster;
  private final SimPartition partition;
  private final SimNetwork network;
  private final World world;
  private final SimRandom random;

  OverlappingRollback(SimCluster cluster, SimPartition partition) {
    this.cluster = cluster;
    this.partition = partition;
    network = cluster.network();
    world = cluster.world();
    random = world.random();
  }

  /**
   * Injects the faults, and leaves the leader's links or disk impaired. All replicas must be in
   * sync beforehand.
   *
   * @return true if enough intact replicas are connected, so that writes must resume despite the
   *     impairment
   */
  boolean run() {
    SimReplica keeper = partition.leader();
    List<SimNode> others =
        new ArrayList<>(partition.present().stream().map(SimReplica::node).toList());
    if (keeper == null || others.size() < 2) {
      return false;
    }
    others.remove(keeper.node());
    SimNode victim = others.remove(random.below(others.size()));
    boolean othersLag = random.percent(70);
    if (othersLag) {
      others.forEach(cluster::kill);
      pass(random.between(100, 250));
    }
    List<SimDisk> copy = victim.copyStorage(false);
    pass(random.between(20, 100));
    cluster.kill(victim);
    others.forEach(cluster::kill);
    pass(random.between(5, 90));
    ReplicaStatus status = keeper.status();
    if (status == null || status.highWatermark() < partition.invariants().committedEnd()) {
      return false; // Leadership has moved, so no running node knows the commit point.
    }
    victim.restoreStorage(copy);
    boolean onlySlow = hinder(keeper);
    for (SimNode node : cluster.nodes()) {
      world.after(random.between(1, 60), () -> cluster.restart(node));
    }
    pass(RECOVERY_WAITS * cluster.config().times().recoveryWaitMs());
    return onlySlow
        || partition
            .stored()
            .state()
            .electable()
            .anyMatch(member -> others.contains(cluster.node(member.node())));
  }

  /**
   * Impairs the links or disk of the replica that has the newest records. Returns whether that
   * replica can still serve them.
   */
  private boolean hinder(SimReplica keeper) {
    SimNode node = keeper.node();
    if (random.percent(50)) {
      if (keeper.disk().checkpointed() < partition.invariants().committedEnd()) {
        cluster.stop(node); // Stop cleanly, because a crash would lose the commit point.
      } else {
        cluster.kill(node);
      }
      cluster.restart(node);
    }
    Set<Hindrance> hindrances = EnumSet.of(anyHindrance(), anyHindrance());
    if (hindrances.contains(Hindrance.NO_INBOUND) || hindrances.contains(Hindrance.NO_PEERS)) {
      hindrances.remove(Hindrance.NO_ZOOKEEPER);
    }
    world.note(() -> node.id() + " is hindered by " + hindrances);
    for (Hindrance hindrance : hindrances) {
      switch (hindrance) {
        case SLOW_LINKS -> network.slowDown(node.id(), random.between(5, 25));
        case NO_INBOUND -> network.refuseInbound(node.id());
        case NO_PEERS ->
            cluster.nodes().stream()
                .filter(peer -> peer != node)
                .forEach(peer -> separate(node, peer.id()));
        case NO_ZOOKEEPER -> {
          separate(node, SimNetwork.ZOOKEEPER);
          cluster.deregister(node);
        }
        case FULL_DISK -> node.receive(new ReplicaEvent.IoFailed(FaultInjector.DISK_FAILURE));
      }
    }
    return hindrances.equals(Set.of(Hindrance.SLOW_LINKS));
  }

  private Hindrance anyHindrance() {
    return Hindrance.values()[random.below(Hindrance.values().length)];
  }

  private void separate(SimNode node, NodeId other) {
    network.sever(node.id(), other);
    network.sever(other, node.id());
  }

  private void pass(long ms) {
    world.runUntil(world.nowMs() + ms, cluster::check);
  }
}
