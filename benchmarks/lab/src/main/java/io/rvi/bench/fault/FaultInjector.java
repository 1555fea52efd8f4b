package io.rvi.bench.fault;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Links;
import io.rvi.bench.link.CutStyle;
import io.rvi.bench.link.Delay;
import io.rvi.bench.link.LinkShape;
import io.rvi.bench.os.LabException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Injects faults into nodes that the caller chooses. To select nodes by their current role, or from
 * a configuration, use a {@link Fault}.
 */
public final class FaultInjector {
  private FaultInjector() {}

  /** Kills running nodes, as nearly simultaneously as possible. */
  public static Injected kill(Cluster cluster, List<NodeId> nodes) {
    return StoppedNodes.kill("kill", cluster, nodes);
  }

  /**
   * Cuts the power of running nodes, as nearly simultaneously as possible. Their processes die, and
   * their unsynced data is lost.
   *
   * @throws LabException when a node has no volume, or the host refuses
   */
  public static Injected powerLoss(Cluster cluster, List<NodeId> nodes) {
    return DiskFault.powerLossOf(cluster, nodes);
  }

  /** Shuts a running node down gracefully. */
  public static Injected stop(Cluster cluster, NodeId node) {
    return StoppedNodes.stop("stop", cluster, List.of(node));
  }

  /**
   * Pauses running nodes (SIGSTOP), as nearly simultaneously as possible. Healing resumes them.
   *
   * @throws LabException when a node has no process of its own
   */
  public static Injected pause(Cluster cluster, List<NodeId> nodes) {
    return PauseFault.of("pause", cluster, nodes);
  }

  /**
   * Simulates a disk loss: kills the node if it is running, and empties its directory. Healing
   * restarts it without data.
   *
   * @throws LabException when its files cannot be deleted
   */
  public static Injected wipe(Cluster cluster, NodeId node) {
    return DataFault.wipeOf(cluster, node);
  }

  /**
   * Adds a one-way delay to both directions of every link between nodes.
   *
   * @throws LabException when the cluster's connections do not go through proxies
   */
  public static Injected delayLinks(Cluster cluster, Delay delay) {
    return delayLinks(cluster, cluster.nodes(), delay);
  }

  /**
   * Adds a one-way delay to both directions of the links between these nodes and all others. The
   * delay has taken effect once each of these nodes has sent and received delayed bytes.
   *
   * @throws LabException when the cluster's connections do not go through proxies
   */
  public static Injected delayLinks(Cluster cluster, List<NodeId> nodes, Delay delay) {
    return SlowLinkFault.of("slow-link", cluster, nodes, LinkShape.delayed(delay));
  }

  /**
   * Cuts a node off from all other servers, including ZooKeeper. Clients can still reach it.
   *
   * @throws LabException when the cluster's connections do not go through proxies
   */
  public static Injected cutFromServers(Cluster cluster, NodeId node) {
    Links links =
        cluster.links().orElseThrow(() -> new LabException("the cluster has no links to cut"));
    Party alone = Party.node(node);
    Set<CutLinks.OneWay> ways = new LinkedHashSet<>();
    for (NodeId other : cluster.nodes()) {
      if (!other.equals(node)) {
        both(ways, alone, Party.node(other));
      }
    }
    for (Party other : links.parties()) {
      if (other.kind() == Party.Kind.ZOOKEEPER || other.kind() == Party.Kind.COORDINATOR) {
        both(ways, alone, other);
      }
    }
    return CutLinks.of("cut-from-servers [" + node + "]", links, ways, CutStyle.SILENCE);
  }

  private static void both(Set<CutLinks.OneWay> ways, Party a, Party b) {
    ways.add(new CutLinks.OneWay(a, b));
    ways.add(new CutLinks.OneWay(b, a));
  }
}
