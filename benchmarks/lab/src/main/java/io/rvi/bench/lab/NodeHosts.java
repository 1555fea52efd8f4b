package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Host;
import java.util.OptionalLong;

/** Gives the harness's own experiments access to a node's machine. */
public final class NodeHosts {
  private NodeHosts() {}

  /** The host that has the node's process and files. */
  public static Host of(Cluster cluster, NodeId node) {
    return cluster.place(node).host();
  }

  /** Returns the node's pid on its host, or empty if the node is down or embedded. */
  public static OptionalLong pid(Cluster cluster, NodeId node) {
    return cluster.slot(node).pid();
  }
}
