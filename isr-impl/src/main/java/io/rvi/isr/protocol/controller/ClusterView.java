package io.rvi.isr.protocol.controller;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.ReplicationRules;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The controller's view of the nodes: which are registered, and which are shutting down. Each
 * registration in ZooKeeper has its own incarnation number, and a storage id that identifies the
 * contents of the node's disk.
 */
final class ClusterView {
  private final Map<NodeId, Member> registered = new HashMap<>();
  private final Set<Member> stopping = new HashSet<>();
  private final ReplicationRules rules;

  ClusterView(ReplicationRules rules) {
    this.rules = rules;
  }

  /**
   * Replaces all registrations.
   *
   * @return the nodes that are newly registered or have a new incarnation
   */
  Set<NodeId> update(List<Member> registrations) {
    Set<NodeId> begun = new HashSet<>();
    Map<NodeId, Member> before = Map.copyOf(registered);
    registered.clear();
    for (Member member : registrations) {
      registered.put(member.node(), member);
      if (!member.equals(before.get(member.node()))) {
        begun.add(member.node());
      }
    }
    stopping.retainAll(registered.values());
    return begun;
  }

  /** The registration of a node, if it has one. */
  @Nullable Member of(NodeId node) {
    return registered.get(node);
  }

  /** Marks a node as shutting down. Returns false if that incarnation is not registered. */
  boolean stop(NodeId node, long incarnation) {
    Member member = registered.get(node);
    if (member == null || member.incarnation() != incarnation) {
      return false;
    }
    stopping.add(member);
    return true;
  }

  /** Whether a node is registered and not shutting down. */
  boolean stays(NodeId node) {
    Member member = registered.get(node);
    return member != null && !stopping.contains(member);
  }

  /**
   * Whether the member's node is registered with the same storage id, and so still has the records
   * that it acknowledged (R10).
   */
  boolean isVerified(Member member) {
    Member now = registered.get(member.node());
    return now != null && (now.sameStorage(member) || !rules.storageMatters());
  }

  /** Whether the member's node is registered with the same storage id and incarnation. */
  boolean isCurrentIncarnation(Member member) {
    return member.equals(registered.get(member.node()));
  }

  /**
   * Returns the registrations of the given nodes, in order. Nodes that are not registered or are
   * shutting down are skipped.
   */
  List<Member> live(Collection<NodeId> nodes) {
    return nodes.stream().filter(this::stays).map(registered::get).toList();
  }

  /** The nodes that are registered and not shutting down, sorted. */
  List<NodeId> nodes() {
    return registered.keySet().stream().filter(this::stays).sorted().toList();
  }
}
