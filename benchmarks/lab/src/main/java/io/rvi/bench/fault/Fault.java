package io.rvi.bench.fault;

import io.rvi.bench.lab.ClusterSpec;
import java.util.Optional;

/** A fault and its targets, before injection. It is immutable and can be injected repeatedly. */
public interface Fault {
  /** The fault's name in the configuration. */
  String name();

  /**
   * Returns the reason why a cluster does not support this fault, or empty if it does. The cluster
   * need not have started.
   */
  Optional<String> unavailable(ClusterSpec spec);

  /**
   * Injects the fault and returns when it is in effect.
   *
   * @throws io.rvi.bench.os.LabException if there is no target or the host refuses the operation.
   *     In that case, no part of the fault remains in effect
   */
  Injected inject(FaultContext scene);
}
