package io.rvi.isr.protocol.controller;

import io.rvi.api.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Assigns the replicas of new partitions evenly. Across all topics, the replica counts of any two
 * nodes differ by at most one, and so do their preferred-leader counts, provided that the existing
 * topics were balanced in the same way.
 *
 * <p>Each partition greedily takes the nodes with the fewest replicas, which is enough to balance
 * replicas. Of those nodes, the one that leads the fewest partitions becomes the preferred leader.
 * That can leave a node short of leaderships, so a second pass shifts leaderships along chains of
 * partitions, like the augmenting paths of a bipartite matching.
 */
final class Assignment {
  private final List<NodeId> nodes;
  private final Map<NodeId, Integer> replicaCounts = new LinkedHashMap<>();
  private final Map<NodeId, Integer> leaderCounts = new LinkedHashMap<>();

  private Assignment(Collection<NodeId> nodes) {
    this.nodes = nodes.stream().sorted().toList();
    for (NodeId node : this.nodes) {
      replicaCounts.put(node, 0);
      leaderCounts.put(node, 0);
    }
  }

  /**
   * Assigns the partitions of a new topic.
   *
   * @param nodes the nodes to use; at least {@code replicas} of them
   * @param existing the assignments of other topics; replicas outside {@code nodes} are ignored
   * @return the nodes of each partition, preferred leader first
   */
  static List<List<NodeId>> spread(
      Collection<NodeId> nodes,
      Collection<TopicAssignment> existing,
      int partitions,
      int replicas) {
    if (replicas < 1 || replicas > nodes.size() || partitions < 1) {
      throw new IllegalArgumentException(
          partitions + " partitions of " + replicas + " replicas on " + nodes.size() + " nodes");
    }
    Assignment assignment = new Assignment(nodes);
    for (TopicAssignment topic : existing) {
      topic.replicas().forEach(assignment::count);
    }
    List<List<NodeId>> result = new ArrayList<>();
    for (int i = 0; i < partitions; i++) {
      result.add(assignment.place(replicas));
    }
    assignment.evenLeaders(result);
    return result.stream().map(List::copyOf).toList();
  }

  private void count(List<NodeId> replicas) {
    for (NodeId node : replicas) {
      replicaCounts.computeIfPresent(node, (id, count) -> count + 1);
    }
    leaderCounts.computeIfPresent(replicas.get(0), (id, count) -> count + 1);
  }

  private List<NodeId> place(int replicas) {
    List<NodeId> byLoad = new ArrayList<>(nodes);
    byLoad.sort(
        Comparator.<NodeId>comparingInt(replicaCounts::get)
            .thenComparing(leaderCounts::get)
            .thenComparing(Comparator.naturalOrder()));
    List<NodeId> chosen = new ArrayList<>(byLoad.subList(0, replicas));
    chosen.sort(
        Comparator.<NodeId>comparingInt(leaderCounts::get)
            .thenComparing(Comparator.naturalOrder()));
    count(chosen);
    return chosen;
  }

  /** Moves leaderships from busier nodes to less busy ones until no move improves the balance. */
  private void evenLeaders(List<List<NodeId>> partitions) {
    List<NodeId> byLeaders = new ArrayList<>(nodes);
    boolean moved = true;
    while (moved) {
      byLeaders.sort(Comparator.comparingInt(leaderCounts::get));
      moved = false;
      for (int low = 0; low < byLeaders.size() && !moved; low++) {
        moved = raise(byLeaders.get(low), partitions);
      }
    }
  }

  /**
   * Moves one leadership to {@code low} from a node that leads at least two more partitions than
   * {@code low}. The move follows the shortest chain of partitions between the two nodes. Returns
   * false if there is no such chain.
   */
  private boolean raise(NodeId low, List<List<NodeId>> partitions) {
    // Breadth-first search. For each node reached, record the partition whose leadership it would
    // give up, and the node that would take over.
    Map<NodeId, List<NodeId>> givesUp = new LinkedHashMap<>();
    Map<NodeId, NodeId> givesTo = new LinkedHashMap<>();
    List<NodeId> frontier = new ArrayList<>(List.of(low));
    for (int i = 0; i < frontier.size(); i++) {
      NodeId taker = frontier.get(i);
      for (List<NodeId> partition : partitions) {
        NodeId giver = partition.get(0);
        boolean isNew = !giver.equals(low) && !givesUp.containsKey(giver);
        if (isNew && partition.contains(taker)) {
          givesUp.put(giver, partition);
          givesTo.put(giver, taker);
          frontier.add(giver);
        }
      }
    }
    for (NodeId giver : givesUp.keySet()) {
      if (leaders(giver) >= leaders(low) + 2) {
        passAlong(giver, low, givesUp, givesTo);
        return true;
      }
    }
    return false;
  }

  private int leaders(NodeId node) {
    return leaderCounts.getOrDefault(node, 0);
  }

  private void passAlong(
      NodeId from, NodeId low, Map<NodeId, List<NodeId>> givesUp, Map<NodeId, NodeId> givesTo) {
    leaderCounts.merge(from, -1, Integer::sum);
    leaderCounts.merge(low, 1, Integer::sum);
    NodeId giver = from;
    while (!giver.equals(low)) {
      List<NodeId> partition = givesUp.get(giver);
      NodeId taker = givesTo.get(giver);
      if (partition == null || taker == null) {
        throw new IllegalStateException("no way from " + from + " to " + low);
      }
      partition.remove(taker);
      partition.add(0, taker);
      giver = taker;
    }
  }
}
