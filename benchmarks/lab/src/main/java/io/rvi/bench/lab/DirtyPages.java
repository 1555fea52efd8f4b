package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import java.io.IOException;

/** Log data of a cluster that the kernel has not yet written to disk. */
public final class DirtyPages {
  private DirtyPages() {}

  /** Writes it now, so that a measurement is not throttled for the data of earlier loads. */
  public static void writeBack(Cluster cluster) throws IOException {
    for (NodeId node : cluster.nodes()) {
      NodeHosts.of(cluster, node).writeBack(cluster.dataDir(node));
    }
  }
}
