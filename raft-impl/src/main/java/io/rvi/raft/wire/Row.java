package io.rvi.raft.wire;

import io.rvi.api.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The catalog's record of one partition's replica assignment.
 *
 * @param generation starts at 0, and increases with each reassignment and each lost replica
 * @param replicas the nodes that held the partition at its creation or after its last completed
 *     reassignment
 * @param target the nodes that should hold it, with the preferred leader first; a reassignment is
 *     in progress while this differs from {@code replicas}
 * @param ready the nodes that have reported that they hold a replica
 * @param lost the nodes that have lost their replica; the group must remove them from its voters
 *     before they may create a new one
 */
public record Row(
    long generation,
    List<NodeId> replicas,
    List<NodeId> target,
    Set<NodeId> ready,
    Set<NodeId> lost) {
  public Row {
    replicas = List.copyOf(replicas);
    target = List.copyOf(target);
    ready = Set.copyOf(ready);
    lost = Set.copyOf(lost);
  }

  /**
   * Returns the row of a new partition.
   *
   * @param replicas its nodes, with the preferred leader first
   */
  public static Row created(List<NodeId> replicas) {
    return new Row(0, replicas, replicas, Set.of(), Set.of());
  }

  /** Whether the partition is stored on exactly its target nodes, and no replica is lost. */
  public boolean settled() {
    return replicas.equals(target) && lost.isEmpty() && ready.equals(Set.copyOf(target));
  }

  /** Returns the target nodes, followed by the current replicas that are not in the target. */
  public List<NodeId> shown() {
    List<NodeId> all = new ArrayList<>(target);
    replicas.stream().filter(node -> !target.contains(node)).forEach(all::add);
    return all;
  }

  /**
   * Starts a reassignment to the given nodes. Ready nodes stay ready, even those that were added
   * for an earlier target. The group may already count such a node's vote, so the node must not
   * start again with an empty log.
   */
  public Row towards(List<NodeId> wanted) {
    return new Row(generation + 1, replicas, wanted, ready, lost);
  }

  /** Completes the reassignment. */
  public Row reached() {
    return new Row(
        generation, target, target, intersection(ready, target), intersection(lost, target));
  }

  /** Records that a node holds a replica. */
  public Row withReady(NodeId node) {
    return new Row(generation, replicas, target, union(ready, node), lost);
  }

  /** Records that a node has lost its replica. */
  public Row withLost(NodeId node) {
    return new Row(generation + 1, replicas, target, without(ready, node), union(lost, node));
  }

  /** Records that a node with a lost replica has been removed from the voters. */
  public Row withDropped(NodeId node) {
    return new Row(generation, replicas, target, ready, without(lost, node));
  }

  private static Set<NodeId> union(Set<NodeId> nodes, NodeId node) {
    Set<NodeId> more = new TreeSet<>(nodes);
    more.add(node);
    return more;
  }

  private static Set<NodeId> without(Set<NodeId> nodes, NodeId node) {
    Set<NodeId> fewer = new TreeSet<>(nodes);
    fewer.remove(node);
    return fewer;
  }

  private static Set<NodeId> intersection(Set<NodeId> nodes, Collection<NodeId> others) {
    Set<NodeId> common = new TreeSet<>(nodes);
    common.retainAll(others);
    return common;
  }

  int bytes() {
    return 8 + 4 * (4 + replicas.size() + target.size() + ready.size() + lost.size());
  }

  void write(ByteBuffer out) {
    out.putLong(generation);
    List.of(replicas, target, sorted(ready), sorted(lost)).forEach(nodes -> write(out, nodes));
  }

  private static List<NodeId> sorted(Set<NodeId> nodes) {
    return nodes.stream().sorted().toList();
  }

  static void write(ByteBuffer out, List<NodeId> nodes) {
    out.putInt(nodes.size());
    nodes.forEach(node -> out.putInt(node.value()));
  }

  static Row read(ByteBuffer in) {
    return new Row(
        in.getLong(),
        readNodes(in),
        readNodes(in),
        Set.copyOf(readNodes(in)),
        Set.copyOf(readNodes(in)));
  }

  static List<NodeId> readNodes(ByteBuffer in) {
    List<NodeId> nodes = new ArrayList<>();
    for (int left = in.getInt(); left > 0; left--) {
      nodes.add(new NodeId(in.getInt()));
    }
    return nodes;
  }
}
