package io.rvi.bench.fault;

import io.rvi.api.NodeId;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Topology;
import java.util.List;
import java.util.Optional;

/** Pauses processes (SIGSTOP), to simulate a long garbage collection or a stalled host. */
record PauseFault(FaultTarget aim) implements Fault {
  @Override
  public String name() {
    return "pause";
  }

  @Override
  public Optional<String> unavailable(ClusterSpec spec) {
    return spec.topology() == Topology.EMBEDDED
        ? Optional.of("nodes in topology embedded cannot be paused; use topology processes")
        : Optional.empty();
  }

  @Override
  public Injected inject(FaultContext scene) {
    return of(name(), scene.cluster(), aim.resolve(scene));
  }

  static Injected of(String name, Cluster cluster, List<NodeId> nodes) {
    nodes.forEach(cluster::pause);
    return new Injected() {
      @Override
      public String what() {
        return name + " " + nodes;
      }

      @Override
      public FaultEvidence landed() {
        for (NodeId node : nodes) {
          if (!cluster.isPaused(node)) {
            return new FaultEvidence(
                false, "the process of " + node + " is not in the stopped state");
          }
        }
        return new FaultEvidence(true, "processes in the stopped state: " + nodes);
      }

      @Override
      public void heal() {
        nodes.forEach(cluster::resume);
      }
    };
  }
}
