package io.rvi.bench.fault;

import io.rvi.api.NodeId;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.NodeHosts;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * A fault that has stopped some nodes. It took effect if their processes are gone, and it is healed
 * by restarting them.
 */
final class StoppedNodes implements Injected {
  private final String what;
  private final Cluster cluster;
  private final Map<NodeId, OptionalLong> processes = new TreeMap<>();

  private StoppedNodes(String what, Cluster cluster, List<NodeId> nodes) {
    this.what = what + " " + nodes;
    this.cluster = cluster;
    nodes.forEach(node -> processes.put(node, NodeHosts.pid(cluster, node)));
  }

  /** Kills nodes, as nearly simultaneously as possible. {@code what} names the fault. */
  static StoppedNodes kill(String what, Cluster cluster, List<NodeId> nodes) {
    StoppedNodes downed = new StoppedNodes(what, cluster, nodes);
    nodes.parallelStream().forEach(cluster::kill);
    return downed;
  }

  /** Shuts nodes down gracefully. {@code what} names the fault. */
  static StoppedNodes stop(String what, Cluster cluster, List<NodeId> nodes) {
    StoppedNodes downed = new StoppedNodes(what, cluster, nodes);
    nodes.forEach(cluster::stop);
    return downed;
  }

  @Override
  public String what() {
    return what;
  }

  @Override
  public FaultEvidence landed() {
    for (Map.Entry<NodeId, OptionalLong> process : processes.entrySet()) {
      NodeId node = process.getKey();
      if (cluster.status(node).state() != NodeStatus.State.STOPPED) {
        return new FaultEvidence(false, node + " is " + cluster.status(node).state());
      }
      OptionalLong pid = process.getValue();
      if (pid.isPresent() && NodeHosts.of(cluster, node).exists(pid.getAsLong())) {
        return new FaultEvidence(
            false, "process " + pid.getAsLong() + " of " + node + " is still there");
      }
    }
    return new FaultEvidence(true, "down, and their processes gone: " + processes.keySet());
  }

  @Override
  public void heal() throws StartException {
    for (NodeId node : processes.keySet()) {
      cluster.start(node);
    }
  }
}
