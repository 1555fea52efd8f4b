package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Host;
import java.util.List;
import java.util.OptionalLong;

/** Gives the harness's own experiments access to a node's machine. */
public final class NodeHosts {
  /** The name of a process that all nodes share. */
  public static final String SHARED_PROCESS = SharedJvm.NAME;

  private NodeHosts() {}

  /** The host that has the node's process and files. */
  public static Host of(Cluster cluster, NodeId node) {
    return cluster.place(node).host();
  }

  /** Names the process that runs a node. Nodes that share a JVM have the same name. */
  public static String processName(Cluster cluster, NodeId node) {
    return cluster.processName(node);
  }

  /** Returns the first of these nodes in each process. */
  public static List<NodeId> onePerProcess(Cluster cluster, List<NodeId> nodes) {
    return cluster.spec().topology() == Topology.SHARED ? nodes.stream().limit(1).toList() : nodes;
  }

  /** Returns the node's pid on its host, or empty if the node is down or embedded. */
  public static OptionalLong pid(Cluster cluster, NodeId node) {
    return cluster.slot(node).pid();
  }
}
