package io.rvi.isr.protocol.controller;

import io.rvi.api.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * The replica assignment of a topic, as stored in ZooKeeper.
 *
 * @param replicas the nodes of each partition, preferred leader first; each list is non-empty and
 *     has no duplicates
 */
public record TopicAssignment(String topic, UUID topicId, List<List<NodeId>> replicas) {
  /**
   * Checks that each partition has at least one replica and no duplicate replicas, and copies the
   * lists.
   */
  public TopicAssignment {
    Objects.requireNonNull(topic, "topic");
    Objects.requireNonNull(topicId, "topicId");
    replicas = replicas.stream().map(List::copyOf).toList();
    for (List<NodeId> nodes : replicas) {
      if (nodes.isEmpty() || nodes.stream().distinct().count() != nodes.size()) {
        throw new IllegalArgumentException("replicas of a partition of " + topic + ": " + nodes);
      }
    }
  }
}
