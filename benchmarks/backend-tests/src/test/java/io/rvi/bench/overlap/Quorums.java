package io.rvi.bench.overlap;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.host.Party;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides which partitions must accept appends, based on what the campaign did and without asking
 * the cluster.
 *
 * <p>A partition has a quorum if all but one of the nodes that may hold a replica are intact and
 * can reach each other and ZooKeeper, if there is one. Those nodes form a majority in every
 * configuration that a reassignment passes through.
 *
 * <p>For ISR at min ISR 2, two replicas are always known to hold all acknowledged records. A quorum
 * leaves out only one node and contains no damaged one, so it includes an intact one of those two.
 * ISR is therefore never required to accept appends while it must wait for the only replica that
 * has all records.
 */
final class Quorums {
  private final boolean zooKeeper;
  private final Map<Integer, List<NodeId>> replicas = new HashMap<>();
  private final Map<Integer, CompletableFuture<Void>> lastMoves = new HashMap<>();
  private final Set<NodeId> damaged = new HashSet<>();

  Quorums(boolean zooKeeper) {
    this.zooKeeper = zooKeeper;
  }

  /** Records that the topic is fully replicated, and stores its current replica placement. */
  void recovered(TopicDescription topic) {
    repaired();
    topic.partitions().forEach(partition -> placed(partition.partition(), partition.replicas()));
  }

  /**
   * Records a partition's replicas. The call is ignored if the last reassignment is pending or has
   * failed, because that reassignment may still be carried out.
   */
  void placed(int partition, List<NodeId> nodes) {
    CompletableFuture<Void> move = lastMoves.get(partition);
    if (move == null || (move.isDone() && !move.isCompletedExceptionally())) {
      replicas.put(partition, nodes);
    }
  }

  /**
   * Records that a reassignment was requested, and returns its future. Until {@link #placed} is
   * called, any node may hold a replica of the partition.
   */
  CompletableFuture<Void> moving(int partition, CompletableFuture<Void> reassignment) {
    replicas.remove(partition);
    lastMoves.put(partition, reassignment);
    return reassignment;
  }

  /**
   * Marks a node as damaged. Even while it runs, it does not count as intact until {@link
   * #repaired} is called.
   */
  void damaged(NodeId node) {
    damaged.add(node);
  }

  /** Records that all damaged nodes have caught up. */
  void repaired() {
    damaged.clear();
  }

  /** The nodes that these outages take out of service. */
  static Set<NodeId> down(Collection<Fault.Outage> outages) {
    return outages.stream()
        .filter(Fault.NodeOutage.class::isInstance)
        .map(outage -> ((Fault.NodeOutage) outage).node())
        .collect(Collectors.toSet());
  }

  /** The partitions that have a quorum during these outages. */
  List<Integer> partitions(Collection<Fault.Outage> outages) {
    return IntStream.range(0, Layout.PARTITIONS)
        .filter(partition -> hasQuorum(replicas.getOrDefault(partition, Layout.NODES), outages))
        .boxed()
        .toList();
  }

  private boolean hasQuorum(List<NodeId> nodes, Collection<Fault.Outage> outages) {
    return nodes.stream()
        .map(omitted -> nodes.stream().filter(node -> !node.equals(omitted)).toList())
        .anyMatch(rest -> areIntact(rest, outages) && areConnected(rest, outages));
  }

  private boolean areIntact(List<NodeId> nodes, Collection<Fault.Outage> outages) {
    return nodes.stream().noneMatch(node -> damaged.contains(node) || down(outages).contains(node));
  }

  /**
   * Whether the nodes can reach each other and ZooKeeper, if there is one. A slow link counts as
   * connected, but a link with any kind of cut does not.
   */
  private boolean areConnected(List<NodeId> nodes, Collection<Fault.Outage> outages) {
    List<Party> servers = new ArrayList<>(nodes.stream().map(Party::node).toList());
    if (zooKeeper) {
      servers.add(Party.zooKeeper(1));
    }
    return outages.stream()
        .filter(Fault.Cut.class::isInstance)
        .flatMap(cut -> cut.resources().stream())
        .noneMatch(servers::containsAll);
  }
}
