package io.rvi.bench.fault;

import io.rvi.bench.lab.ClusterSpec;
import java.util.Optional;

/** The control case, which shows how the same trial behaves without a fault. */
record NoFault() implements Fault {
  @Override
  public String name() {
    return "none";
  }

  @Override
  public Optional<String> unavailable(ClusterSpec spec) {
    return Optional.empty();
  }

  @Override
  public Injected inject(FaultContext scene) {
    return new Injected() {
      @Override
      public String what() {
        return "none";
      }

      @Override
      public FaultEvidence landed() {
        return new FaultEvidence(true, "there is nothing to land");
      }

      @Override
      public void heal() {}
    };
  }
}
