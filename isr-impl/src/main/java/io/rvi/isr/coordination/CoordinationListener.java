package io.rvi.isr.coordination;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.controller.TopicAssignment;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Receives the cluster's events on the node's event loop. Events may repeat or skip intermediate
 * states, but never regress within a session. Changes to different znodes can arrive out of order.
 * Events may be stale, so any decision that is based on them must be made by compare-and-set.
 */
public interface CoordinationListener {
  /**
   * This node has registered with a new incarnation, a number that rises with each registration.
   * Anything addressed to an earlier incarnation is no longer valid.
   */
  void registered(long incarnation);

  /** The connection has been broken for so long that the node may have lost its leadership. */
  void suspended();

  /** The connection has been restored within the same session. */
  void resumed();

  /** The session and its registration are gone, or must be assumed gone. */
  void lost();

  /** Reports the nodes that are currently registered. */
  void liveNodes(List<Member> nodes);

  /** Reports the current controller, or null if there is none. */
  void controller(@Nullable NodeId node);

  /** Reports a topic and its initial assignment. */
  void topic(TopicAssignment topic);

  /**
   * A topic has disappeared from ZooKeeper. Nodes never delete topics, so ZooKeeper must have been
   * restored or edited.
   */
  default void topicVanished(String topic) {}

  /** Reports a partition's latest known state. */
  void partition(TopicPartition partition, VersionedState state);

  /** A node has reported where the committed records of its logs end. */
  default void committed(NodeId node, Map<String, OffsetAndEpoch> ends) {}

  /**
   * The listener has now received all the state that existed when the connection was last
   * established.
   */
  void synced();

  /** This node is the controller. Every change from before its election has been reported. */
  void won(long controllerEpoch);

  /** This node is no longer the controller. */
  void resigned(long controllerEpoch);

  /** This node cannot take part in the cluster, for example because another node uses its id. */
  void refused(String message);
}
