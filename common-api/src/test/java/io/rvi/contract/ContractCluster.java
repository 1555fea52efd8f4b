package io.rvi.contract;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A running cluster of a backend, in any topology. Several tests may share it.
 *
 * <p>Not thread-safe.
 */
public interface ContractCluster extends AutoCloseable {
  /** All nodes, running or not, ordered by id. */
  List<NodeId> nodes();

  /**
   * Creates a client. Closing the cluster also closes the client.
   *
   * @param clientId letters, digits and hyphens; unique among the cluster's clients
   * @param overrides client settings that override the cluster's
   */
  LogClient connect(String clientId, Map<String, String> overrides) throws StartException;

  /**
   * Kills a running node and waits until it is gone. Uses SIGKILL for a process and {@link
   * io.rvi.spi.LogNode#halt} for a node in this JVM.
   */
  void kill(NodeId node);

  /** Stops a running node gracefully and waits until it is gone. */
  void stop(NodeId node);

  /**
   * Restarts a stopped node with its previous address and directory. Returns once it serves
   * requests, which may be before it has caught up.
   */
  void start(NodeId node) throws StartException;

  /** A node's status, which is {@link NodeStatus.State#STOPPED} if it is not running. */
  NodeStatus status(NodeId node);

  /** A node's data directory on this machine. */
  Path dataDir(NodeId node);

  /** Stops all clients and nodes and deletes their directories. Closing again has no effect. */
  @Override
  void close();
}
