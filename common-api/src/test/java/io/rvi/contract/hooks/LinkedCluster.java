package io.rvi.contract.hooks;

import io.rvi.api.NodeId;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.ContractClusters;
import io.rvi.spi.StartException;
import java.util.Map;

/** A cluster whose links can be slowed down and interrupted. */
public interface LinkedCluster extends ContractCluster {
  /** A factory that can also start such clusters. The suite skips their tests for any other. */
  interface Factory extends ContractClusters {
    LinkedCluster createLinked(int nodes, Map<String, String> overrides) throws StartException;
  }

  /** Limits the bandwidth in one direction. */
  void limit(NodeId from, NodeId to, long bytesPerSecond);

  void limit(String clientId, NodeId to, long bytesPerSecond);

  /** The bytes that have passed in one direction. */
  long carried(NodeId from, NodeId to);

  long carried(String clientId, NodeId to);

  /** Holds back all bytes between two nodes. New connections are accepted, and carry nothing. */
  void stall(NodeId one, NodeId other);

  /** Makes the present connections between two nodes carry nothing again, not even a close. */
  void loseConnections(NodeId one, NodeId other);

  /** Does the same to a client's present connections to all nodes. */
  void loseConnections(String clientId);

  /** How many connections a client has ever opened to a node. */
  long connectionsOpened(String clientId, NodeId to);

  /** Ends a stall. */
  void repair(NodeId one, NodeId other);
}
