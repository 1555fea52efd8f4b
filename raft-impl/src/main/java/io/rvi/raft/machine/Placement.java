package io.rvi.raft.machine;

import io.rvi.api.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Assigns the partitions of a topic to nodes. After each partition, the topic's replica counts on
 * any two nodes differ by at most one, and so do its leader counts. The algorithm is deterministic,
 * so every replica of the catalog computes the same assignment.
 *
 * <p>The {@code n} nodes form a ring. Each partition takes the {@code r} nodes that follow those of
 * the previous partition, and the first of them is its preferred leader. If {@code n} and {@code r}
 * have a common divisor, leadership would keep falling on the same nodes, so the position advances
 * by one extra node whenever all nodes hold equally many replicas. A topic starts at the position
 * that best balances the load of all topics together.
 */
final class Placement {
  private final List<NodeId> ring;

  /** The number of existing replicas and of preferred leaders on each node, in ring order. */
  private final long[] replicas;

  private final long[] leaders;

  /**
   * Counts the load of the existing partitions.
   *
   * @param nodes all nodes of the cluster
   * @param assignments the replicas of each existing partition, with the preferred leader first
   */
  Placement(Collection<NodeId> nodes, Collection<List<NodeId>> assignments) {
    this.ring = nodes.stream().sorted().toList();
    this.replicas = new long[ring.size()];
    this.leaders = new long[ring.size()];
    for (List<NodeId> row : assignments) {
      row.forEach(node -> replicas[ring.indexOf(node)]++);
      leaders[ring.indexOf(row.get(0))]++;
    }
  }

  /**
   * Assigns the partitions of a new topic.
   *
   * @param partitions at least 1
   * @param width the replication factor, from 1 to the number of nodes
   * @return the nodes of each partition, with the preferred leader first
   */
  List<List<NodeId>> place(int partitions, int width) {
    int best = 0;
    long least = Long.MAX_VALUE;
    for (int begin = 0; begin < ring.size(); begin++) {
      long unevenness = unevenness(partitions, width, begin);
      if (unevenness < least) {
        best = begin;
        least = unevenness;
      }
    }
    List<List<NodeId>> rows = new ArrayList<>();
    for (int partition = 0; partition < partitions; partition++) {
      List<NodeId> row = new ArrayList<>();
      for (int i = 0; i < width; i++) {
        row.add(ring.get(position(partition, i, width, best)));
      }
      rows.add(row);
    }
    return rows;
  }

  private int position(long partition, int replica, int width, int begin) {
    long evenEach = ring.size() / greatestCommonDivisor(ring.size(), width);
    return (int) ((begin + partition * width + partition / evenEach + replica) % ring.size());
  }

  /**
   * Returns the sum of the squares of the nodes' loads if the new topic starts at ring position
   * {@code begin}. A smaller sum means a better balance.
   */
  private long unevenness(int partitions, int width, int begin) {
    long[] carried = replicas.clone();
    long[] led = leaders.clone();
    for (int partition = 0; partition < partitions; partition++) {
      led[position(partition, 0, width, begin)]++;
      for (int i = 0; i < width; i++) {
        carried[position(partition, i, width, begin)]++;
      }
    }
    long sum = 0;
    for (int node = 0; node < carried.length; node++) {
      sum += carried[node] * carried[node] + led[node] * led[node];
    }
    return sum;
  }

  private static int greatestCommonDivisor(int a, int b) {
    return b == 0 ? a : greatestCommonDivisor(b, a % b);
  }
}
