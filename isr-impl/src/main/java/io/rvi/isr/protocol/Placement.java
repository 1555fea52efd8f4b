package io.rvi.isr.protocol;

import io.rvi.api.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The assignment of a partition that has been reassigned. A reassignment is in progress while
 * {@code leaving} is not empty. The placement is part of the partition's state, so one
 * compare-and-set updates the placement, the leader and the ISR together, and a new controller can
 * resume the reassignment.
 *
 * @param target the replicas once the reassignment completes, preferred leader first; not empty and
 *     without duplicates
 * @param leaving the outgoing replicas, which can stay in the ISR or rejoin it until all target
 *     replicas are in sync
 * @param wishes the ids of the latest reassignment requests. The last id belongs to the request
 *     that set this target. A new controller uses the ids to recognise retries of superseded
 *     requests
 */
public record Placement(List<NodeId> target, List<NodeId> leaving, List<Long> wishes) {
  /** Checks that the target is not empty and no node appears twice, and copies the lists. */
  public Placement {
    target = List.copyOf(target);
    leaving = List.copyOf(leaving);
    wishes = List.copyOf(wishes);
    List<NodeId> all = joined(target, leaving);
    if (target.isEmpty() || all.stream().distinct().count() != all.size()) {
      throw new IllegalArgumentException("target " + target + " leaving " + leaving);
    }
  }

  /**
   * Returns the placement for the first step of a reassignment to this target. The target nodes are
   * added, and the current {@code replicas} outside the target are marked as leaving.
   */
  public Placement from(List<NodeId> replicas) {
    List<NodeId> others = replicas.stream().filter(node -> !target.contains(node)).toList();
    return new Placement(target, others, wishes);
  }

  /** Whether this placement lists the reassignment request that produced {@code other}. */
  public boolean containsRequestOf(Placement other) {
    return wishes.contains(other.wishes.get(other.wishes.size() - 1));
  }

  /**
   * Returns the placement for the final step of a reassignment, which has the same target and no
   * outgoing replicas.
   */
  public Placement reached() {
    return new Placement(target, List.of(), wishes);
  }

  /** All assigned nodes: the target, followed by the outgoing replicas. */
  public List<NodeId> replicas() {
    return joined(target, leaving);
  }

  /** Whether every node of the target is among the members. */
  public boolean isTargetIn(List<Member> members) {
    return target.stream().allMatch(node -> PartitionState.find(members, node) != null);
  }

  /** Whether any outgoing replica is among the members. */
  public boolean isLeavingIn(List<Member> members) {
    return leaving.stream().anyMatch(node -> PartitionState.find(members, node) != null);
  }

  private static List<NodeId> joined(List<NodeId> first, List<NodeId> then) {
    List<NodeId> all = new ArrayList<>(first);
    all.addAll(then);
    return all;
  }
}
