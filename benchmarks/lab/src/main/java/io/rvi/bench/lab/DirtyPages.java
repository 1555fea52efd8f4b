package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import java.io.IOException;

/** Flushes a cluster's log data from the page cache. */
public final class DirtyPages {
  private DirtyPages() {}

  /** Writes dirty log pages to disk, so that earlier loads do not throttle a measurement. */
  public static void writeBack(Cluster cluster) throws IOException {
    for (NodeId node : cluster.nodes()) {
      NodeHosts.of(cluster, node).writeBack(cluster.dataDir(node));
    }
  }
}
