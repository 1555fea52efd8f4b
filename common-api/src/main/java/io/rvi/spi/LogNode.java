package io.rvi.spi;

import io.rvi.api.NodeId;

/** One running server of a backend. */
public interface LogNode extends AutoCloseable {
  /** The node's id. */
  NodeId id();

  /** The node's current status. */
  NodeStatus status();

  /**
   * Stops gracefully: transfers leadership where possible, flushes, and leaves the cluster. Returns
   * within seconds, once the node has stopped. Has no effect after an earlier close or {@link
   * #halt}.
   */
  @Override
  void close();

  /**
   * Simulates SIGKILL as closely as is possible within a process: flushes nothing, notifies nobody,
   * and lets sessions expire instead of closing them. Data already in the page cache survives.
   *
   * @implSpec Must release ports, threads and file handles, so that the node can be restarted in
   *     this process.
   */
  void halt();
}
