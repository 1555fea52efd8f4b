package io.rvi.bench.fault;

import io.rvi.spi.StartException;

/** Two overlapping faults, which are healed in the order in which they were injected. */
public record Combined(Injected first, Injected second) implements Injected {
  @Override
  public String what() {
    return first.what() + ", " + second.what();
  }

  @Override
  public FaultEvidence landed() {
    FaultEvidence one = first.landed();
    FaultEvidence other = second.landed();
    return new FaultEvidence(
        one.landed() && other.landed(), one.evidence() + "; " + other.evidence());
  }

  @Override
  public void heal() throws StartException {
    first.heal();
    second.heal();
  }
}
