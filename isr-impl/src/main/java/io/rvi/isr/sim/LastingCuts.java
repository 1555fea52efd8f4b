package io.rvi.isr.sim;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.controller.ControllerEvent;
import org.jspecify.annotations.Nullable;

/**
 * Cuts links and keeps them cut until writes have resumed after the other faults. A walk (a
 * randomized simulation run) has at most one such cut.
 */
final class LastingCuts {
  private final SimCluster cluster;
  private final World world;
  private @Nullable SimNode isolated;

  LastingCuts(SimCluster cluster) {
    this.cluster = cluster;
    world = cluster.world();
  }

  /** Cuts the link from the controller to a node, and asks that node to lead. */
  void fromController(SimNode node, SimRandom random) {
    NodeId controller = cluster.zooKeeper().controller();
    if (controller == null || controller.equals(node.id()) || !isAllowed()) {
      return;
    }
    world.note(() -> "link " + controller + " -> " + node.id() + " stays cut");
    cluster.network().sever(controller, node.id());
    if (random.percent(50)) {
      cluster.network().sever(node.id(), controller);
    }
    long id = cluster.nextRequestId();
    cluster
        .simController()
        .ask(new ControllerEvent.TransferLeadership(id, SimCluster.PARTITION, node.id()));
  }

  /** Cuts a node off from all other nodes, but not from ZooKeeper or the clients. */
  void isolate(@Nullable SimNode node) {
    if (node == null || !isAllowed()) {
      return;
    }
    world.note(() -> node.id() + " stays cut off from the other nodes");
    isolated = node;
    for (SimNode other : cluster.nodes()) {
      if (other != node) {
        cluster.network().sever(node.id(), other.id());
        cluster.network().sever(other.id(), node.id());
      }
    }
  }

  /**
   * Whether a lasting cut may begin. Only one such cut is allowed. A cut is also not allowed while
   * a replica is damaged (has silently lost records), because a damaged replica must be able to
   * reach an intact one.
   */
  private boolean isAllowed() {
    return !cluster.network().isSevered() && cluster.nodes().stream().noneMatch(SimNode::isDamaged);
  }

  /**
   * Whether a partition may be unable to accept writes during the cut. The cut removes at most one
   * replica. Writes therefore stop only if the partition has no replica to spare, or if the
   * isolated node has the only intact electable replica.
   */
  boolean mayStopWrites(SimPartition partition) {
    int required = cluster.config().minInsyncReplicas();
    return required > 1
        && (partition.present().size() <= required
            || (isolated != null
                && partition.stored().state().electable().noneMatch(this::serves)));
  }

  private boolean serves(Member member) {
    SimNode node = cluster.node(member.node());
    return node != isolated && node.storageId().equals(member.storageId());
  }
}
