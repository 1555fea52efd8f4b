package io.rvi.bench.overlap;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.lab.Party;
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
 * Decides which partitions must accept appends, from what the campaign did and without asking the
 * cluster.
 *
 * <p>A partition has a quorum if all but one of the nodes that may hold a replica are intact and
 * reach each other, and ZooKeeper if there is one. That is a majority in every configuration that a
 * reassignment passes through. For ISR at min ISR 2 it includes a replica that is known to hold all
 * acknowledged records, because two always are, and a damaged one is not intact. So ISR is never
 * blamed for waiting for the only such replica.
 */
final class Quorums {
  private final boolean zooKeeper;
  private final Map<Integer, List<NodeId>> replicas = new HashMap<>();
  private final Map<Integer, CompletableFuture<Void>> lastMoves = new HashMap<>();
  private final Set<NodeId> damaged = new HashSet<>();

  Quorums(boolean zooKeeper) {
    this.zooKeeper = zooKeeper;
  }

  /** Takes the placement of a fully replicated topic. */
  void recovered(TopicDescription topic) {
    repaired();
    topic.partitions().forEach(partition -> placed(partition.partition(), partition.replicas()));
  }

  /** Ignored unless the last reassignment succeeded, since a failed one may yet be carried out. */
  void placed(int partition, List<NodeId> nodes) {
    CompletableFuture<Void> move = lastMoves.get(partition);
    if (move == null || (move.isDone() && !move.isCompletedExceptionally())) {
      replicas.put(partition, nodes);
    }
  }

  /** Until it is {@link #placed}, any node may hold a replica. Returns the request. */
  CompletableFuture<Void> moving(int partition, CompletableFuture<Void> reassignment) {
    replicas.remove(partition);
    lastMoves.put(partition, reassignment);
    return reassignment;
  }

  /** The node is not intact, even while it runs, until it is {@link #repaired}. */
  void damaged(NodeId node) {
    damaged.add(node);
  }

  /** The damaged nodes have caught up. */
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

  /** A slow link connects; one that is cut in any way does not. */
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
