package io.rvi.contract;

import io.rvi.api.NodeId;

/** A cluster whose nodes can be frozen, as SIGSTOP does: connections stay open and silent. */
public interface PausableCluster extends ContractCluster {
  /** Freezes a running node and returns once it is frozen. */
  void pause(NodeId node);

  /** Resumes a frozen node. */
  void resume(NodeId node);
}
