package io.rvi.bench.fault;

import io.rvi.bench.lab.ClusterSpec;
import java.util.Optional;

/** Stops nodes, gracefully if {@code orderly} and otherwise with SIGKILL. */
record NodeFault(boolean orderly, FaultTarget aim) implements Fault {
  @Override
  public String name() {
    return orderly ? "stop" : "kill";
  }

  @Override
  public Optional<String> unavailable(ClusterSpec spec) {
    return Optional.empty();
  }

  @Override
  public Injected inject(FaultContext scene) {
    return orderly
        ? StoppedNodes.stop(name(), scene.cluster(), aim.resolve(scene))
        : StoppedNodes.kill(name(), scene.cluster(), aim.resolve(scene));
  }
}
