package io.rvi.isr.protocol.controller;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.TopicPartition;
import java.util.List;
import java.util.Objects;

/**
 * An action that the controller asks its shell (the code that performs its I/O) to perform. Effects
 * are executed in order, but their results may arrive in any order.
 *
 * <p>Every write is a ZooKeeper transaction that also checks {@code controller_epoch}, so a deposed
 * controller cannot write (G16).
 */
public sealed interface ControllerEffect {
  /**
   * Sets the watches, then reads all registrations, topics and partition states. Completes with
   * {@link ControllerEvent.ClusterRead}.
   */
  record ReadAll() implements ControllerEffect {}

  /**
   * Calls ZooKeeper's {@code sync}, then reads a partition's state. Completes with {@link
   * ControllerEvent.StateRead}.
   */
  record ReadState(TopicPartition partition) implements ControllerEffect {}

  /**
   * Replaces a partition's state if its version is {@code expectedVersion}. Always completes with a
   * {@link ControllerEvent.WriteAnswered} that carries the same {@code writeId}.
   */
  record WriteState(
      long writeId, TopicPartition partition, int expectedVersion, PartitionState state)
      implements ControllerEffect {}

  /**
   * Creates a topic's assignment and the initial state (version 0) of each partition in one
   * transaction. Completes with a {@link ControllerEvent.WriteAnswered} that carries the same
   * {@code writeId}. The outcome is {@code Rejected} if the topic exists.
   */
  record WriteTopic(long writeId, TopicAssignment assignment, List<PartitionState> states)
      implements ControllerEffect {
    public WriteTopic {
      states = List.copyOf(states);
    }
  }

  /** Sends metadata to a node. The message may be lost. */
  record SendMetadata(NodeId node, Metadata metadata) implements ControllerEffect {}

  /**
   * Responds to an administrative request.
   *
   * @param detail a one-line explanation for {@link AdminResult#INVALID} and {@link
   *     AdminResult#NOT_NOW}; may be empty otherwise
   */
  record AnswerAdmin(long requestId, AdminResult result, String detail)
      implements ControllerEffect {
    public AnswerAdmin {
      Objects.requireNonNull(result, "result");
      Objects.requireNonNull(detail, "detail");
    }
  }

  /** Gives up the controller role because a newer controller exists, and rejoins the election. */
  record Resign() implements ControllerEffect {}

  /**
   * Reports that the controller is electing a replica from outside the ISR and the eligible leader
   * replicas. Acknowledged records may be lost.
   */
  record UncleanElection(TopicPartition partition, PartitionState before)
      implements ControllerEffect {}

  /** The result of an administrative request. */
  enum AdminResult {
    /** The request succeeded. */
    DONE,
    /** The topic already exists with the same partition and replica counts. */
    EXISTS,
    /** The topic already exists with a different partition or replica count. */
    EXISTS_OTHERWISE,
    /** The request can never succeed. */
    INVALID,
    /** The request is still in progress, or cannot start yet (too few live nodes, for example). */
    NOT_NOW,
    /**
     * This node is not the controller, or has lost that role. The next controller may complete work
     * that was already started.
     */
    NOT_CONTROLLER
  }
}
