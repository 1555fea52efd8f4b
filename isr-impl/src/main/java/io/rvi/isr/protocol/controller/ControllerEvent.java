package io.rvi.isr.protocol.controller;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** An input to the controller's state machine. */
public sealed interface ControllerEvent {
  /**
   * This node was elected controller. The transaction that created its ephemeral znode also raised
   * the controller epoch.
   */
  record Won(long controllerEpoch) implements ControllerEvent {}

  /** This node is no longer the controller, or cannot be sure that it is. */
  record Lost() implements ControllerEvent {}

  /**
   * The result of {@link ControllerEffect.ReadAll}. Watches were set before the reads.
   *
   * @param states the state of each partition that has one
   */
  record ClusterRead(
      List<Member> registrations,
      List<TopicAssignment> assignments,
      Map<TopicPartition, VersionedState> states)
      implements ControllerEvent {
    public ClusterRead {
      registrations = List.copyOf(registrations);
      assignments = List.copyOf(assignments);
      states = Map.copyOf(states);
    }
  }

  /**
   * The registrations were read again after their watch fired.
   *
   * @param registrations all current registrations. The controller treats a node that is not listed
   *     as dead. A higher incarnation means that the node has registered again
   */
  record RegistrationsRead(List<Member> registrations) implements ControllerEvent {
    public RegistrationsRead {
      registrations = List.copyOf(registrations);
    }
  }

  /**
   * A partition's state was read, either in response to {@link ControllerEffect.ReadState} or
   * because a watch fired.
   *
   * @param current the state that was read, which may be stale
   */
  record StateRead(TopicPartition partition, VersionedState current) implements ControllerEvent {}

  /** The write with the given {@code writeId} has completed. */
  record WriteAnswered(long writeId, WriteOutcome outcome) implements ControllerEvent {}

  /**
   * A node acknowledged metadata. Nodes also acknowledge metadata that they reject as stale.
   *
   * @param version the version of the partition state in that metadata
   */
  record MetadataAcknowledged(NodeId node, long incarnation, TopicPartition partition, int version)
      implements ControllerEvent {}

  /**
   * A client asks to create a topic. The response is a {@link ControllerEffect.AnswerAdmin}.
   *
   * @param topic the name, already validated
   * @param topicId a new random id
   * @param partitions the number of partitions, 1 or more
   * @param replicas the number of replicas per partition, 1 or more
   */
  record CreateTopic(long requestId, String topic, UUID topicId, int partitions, int replicas)
      implements ControllerEvent {
    public CreateTopic {
      Objects.requireNonNull(topic, "topic");
      Objects.requireNonNull(topicId, "topicId");
    }
  }

  /**
   * A node asks for a controlled shutdown. The controller moves the node's leaderships to other
   * replicas where possible, then responds with {@link ControllerEffect.AnswerAdmin}. The node
   * leaves the ISRs by asking the partitions' leaders; see {@link FetchRequest#leaving()}.
   */
  record ShutdownRequested(long requestId, NodeId node, long incarnation)
      implements ControllerEvent {}

  /**
   * A client asks to move a partition to other nodes. The controller responds at once with {@link
   * ControllerEffect.AnswerAdmin}, and uses {@code NOT_NOW} to report progress. The client repeats
   * the request until the reassignment is done. Repeating it is idempotent.
   *
   * @param requestId identifies this attempt
   * @param wish the unique id of the reassignment request, which is the same in every attempt
   * @param target distinct nodes of the cluster, preferred leader first
   */
  record Reassign(long requestId, TopicPartition partition, long wish, List<NodeId> target)
      implements ControllerEvent {
    public Reassign {
      target = List.copyOf(target);
    }
  }

  /**
   * A client asks to move a partition's leadership to another of its replicas. The controller
   * responds at once with {@link ControllerEffect.AnswerAdmin}, using {@code NOT_NOW} to report
   * what the transfer is waiting for. The client repeats the request until the transfer is done.
   */
  record TransferLeadership(long requestId, TopicPartition partition, NodeId leader)
      implements ControllerEvent {}

  /** A timer event, delivered at least every {@link ControllerConfig#tickMs()}. */
  record Tick() implements ControllerEvent {}
}
