package io.rvi.isr.protocol.controller;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.WriteOutcome;
import io.rvi.isr.protocol.controller.ControllerEffect.AdminResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Creates topics on behalf of the controller.
 *
 * <p>Replicas are never rebalanced automatically, so a topic is spread over all nodes of the
 * cluster rather than only the registered ones. Otherwise a node that had just lost its session
 * would get no replicas. For up to {@link ControllerConfig#absenceMs()} after a node goes missing,
 * clients are told to retry, so that a new topic can start with all replicas in sync. After that,
 * creation proceeds even if the node is still missing.
 */
final class TopicCreation {
  private final ControllerConfig config;
  private final List<NodeId> nodes;
  private final Map<NodeId, Long> missingSinceMs = new TreeMap<>();
  private final Map<Long, Pending> pending = new LinkedHashMap<>();

  /**
   * Creates an instance for a cluster. {@code nodes} lists all its nodes, whether registered or
   * not.
   */
  TopicCreation(ControllerConfig config, Collection<NodeId> nodes) {
    this.config = config;
    this.nodes = List.copyOf(nodes);
  }

  private record Pending(long requestId, TopicAssignment assignment, List<PartitionState> states) {}

  /** A topic whose creation has been confirmed. */
  record Created(long requestId, TopicAssignment assignment, List<PartitionState> states) {}

  /**
   * Updates the set of missing nodes. Must be called whenever a node may have registered, gone
   * missing or begun to shut down.
   */
  void look(ClusterView cluster, long nowMs) {
    for (NodeId node : nodes) {
      if (cluster.stays(node)) {
        missingSinceMs.remove(node);
      } else {
        missingSinceMs.putIfAbsent(node, nowMs);
      }
    }
  }

  /**
   * Starts creating a topic, or responds with the reason why the topic cannot be created.
   *
   * @param topics the existing topics by name, as originally assigned
   * @param placed the existing topics, in which each reassigned partition is listed with its target
   *     replicas
   */
  void begin(
      ControllerEvent.CreateTopic create,
      ClusterView cluster,
      Map<String, TopicAssignment> topics,
      List<TopicAssignment> placed,
      WriteCounter writer,
      long nowMs,
      List<ControllerEffect> out) {
    long id = create.requestId();
    TopicAssignment existing = topics.get(create.topic());
    List<NodeId> awaited = awaited(nowMs);
    if (create.partitions() < 1 || create.replicas() < 1) {
      answer(id, AdminResult.INVALID, "partitions and replicas are 1 or more", out);
    } else if (existing != null) {
      boolean same = hasShape(existing, create);
      answer(id, same ? AdminResult.EXISTS : AdminResult.EXISTS_OTHERWISE, "", out);
    } else if (isBeingMade(create.topic())) {
      answer(id, AdminResult.NOT_NOW, "topic " + create.topic() + " is being created", out);
    } else if (!awaited.isEmpty()) {
      answer(id, AdminResult.NOT_NOW, "not registered at the moment: " + awaited, out);
    } else {
      List<List<NodeId>> replicas = place(create, cluster, placed);
      if (replicas.isEmpty()) {
        String detail =
            create.replicas() + " replicas need more nodes; registered are " + cluster.nodes();
        answer(id, AdminResult.NOT_NOW, detail, out);
      } else {
        write(create, cluster, replicas, writer, out);
      }
    }
  }

  private List<NodeId> awaited(long nowMs) {
    return missingSinceMs.entrySet().stream()
        .filter(missing -> nowMs - missing.getValue() < config.absenceMs())
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Chooses each partition's nodes. Uses the whole cluster if every partition could then accept
   * appends without the missing nodes, and otherwise only the registered nodes. Returns an empty
   * list if too few nodes are registered.
   */
  private List<List<NodeId>> place(
      ControllerEvent.CreateTopic create, ClusterView cluster, List<TopicAssignment> placed) {
    if (create.replicas() <= nodes.size()) {
      List<List<NodeId>> even =
          Assignment.spread(nodes, placed, create.partitions(), create.replicas());
      if (even.stream().allMatch(one -> cluster.live(one).size() >= config.minInsyncReplicas())) {
        return even;
      }
    }
    List<NodeId> registered = cluster.nodes();
    return registered.size() < create.replicas()
        ? List.of()
        : Assignment.spread(registered, placed, create.partitions(), create.replicas());
  }

  private static boolean hasShape(TopicAssignment topic, ControllerEvent.CreateTopic create) {
    return topic.replicas().size() == create.partitions()
        && topic.replicas().get(0).size() == create.replicas();
  }

  private boolean isBeingMade(String topic) {
    return pending.values().stream().anyMatch(p -> p.assignment.topic().equals(topic));
  }

  private void write(
      ControllerEvent.CreateTopic create,
      ClusterView cluster,
      List<List<NodeId>> replicas,
      WriteCounter writer,
      List<ControllerEffect> out) {
    TopicAssignment assignment = new TopicAssignment(create.topic(), create.topicId(), replicas);
    Nonce nonce = writer.next();
    List<PartitionState> states = new ArrayList<>();
    for (List<NodeId> partition : replicas) {
      // The log is empty, so every live replica is in sync. The first one leads.
      PartitionState first =
          PartitionState.first(create.topicId(), cluster.live(partition), writer.epoch(), nonce);
      // With unclean elections enabled, a prefix would make a restart look like a recovery (R27).
      states.add(config.uncleanElection() ? first.withoutPrefix() : first);
    }
    pending.put(nonce.number(), new Pending(create.requestId(), assignment, states));
    out.add(new ControllerEffect.WriteTopic(nonce.number(), assignment, states));
  }

  boolean awaits(long writeId) {
    return pending.containsKey(writeId);
  }

  /** Applies the outcome of a write. Returns null unless that write certainly created the topic. */
  @Nullable Created answered(ControllerEvent.WriteAnswered answered, List<ControllerEffect> out) {
    Pending made = pending.remove(answered.writeId());
    if (made == null) {
      return null;
    }
    if (answered.outcome() instanceof WriteOutcome.Committed) {
      return new Created(made.requestId, made.assignment, made.states);
    }
    // This write or another one may have created the topic. Read the cluster state again, and let
    // the client retry.
    String detail = "whether topic " + made.assignment.topic() + " was created is not known yet";
    answer(made.requestId, AdminResult.NOT_NOW, detail, out);
    out.add(new ControllerEffect.ReadAll());
    return null;
  }

  /** Fails all pending creations when the controller's term ends. */
  void end(List<ControllerEffect> out) {
    pending.values().forEach(p -> answer(p.requestId, AdminResult.NOT_CONTROLLER, "", out));
    pending.clear();
    missingSinceMs.clear();
  }

  static void answer(
      long requestId, AdminResult result, String detail, List<ControllerEffect> out) {
    out.add(new ControllerEffect.AnswerAdmin(requestId, result, detail));
  }
}
