package io.rvi.raft.node;

import io.rvi.api.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads of a node's Ratis server. Their uncaught exceptions go to the node's log, because the
 * application's default handler may print them or end the JVM.
 */
final class NodeThreadGroup extends ThreadGroup {
  private static final Logger LOG = LoggerFactory.getLogger(NodeThreadGroup.class);

  NodeThreadGroup(NodeId node) {
    super(node.toString());
  }

  @Override
  public void uncaughtException(Thread thread, Throwable failure) {
    LOG.error("uncaught exception in thread {}", thread.getName(), failure);
  }
}
