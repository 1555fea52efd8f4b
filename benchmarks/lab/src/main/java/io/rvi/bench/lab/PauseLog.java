package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import java.nio.file.Path;

/** The log of garbage collections and safepoints in a node's JVM. */
public final class PauseLog {
  private PauseLog() {}

  /**
   * Returns the path of the log, which covers the time since the node last started. An embedded
   * node has no such file.
   */
  public static Path of(Cluster cluster, NodeId node) {
    return cluster
        .logFile(node)
        .resolveSibling(cluster.processName(node) + ProcessLauncher.GC_LOG_SUFFIX);
  }
}
