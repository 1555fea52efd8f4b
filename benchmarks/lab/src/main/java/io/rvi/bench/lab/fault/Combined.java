package io.rvi.bench.lab.fault;

import io.rvi.spi.StartException;

/** Two overlapping faults, which are healed in the order in which they were injected. */
public record Combined(Injected first, Injected second) implements Injected {
  @Override
  public String what() {
    return first.what() + ", " + second.what();
  }

  @Override
  public Proof landed() {
    Proof one = first.landed();
    Proof other = second.landed();
    return new Proof(one.landed() && other.landed(), one.evidence() + "; " + other.evidence());
  }

  @Override
  public void heal() throws StartException {
    first.heal();
    second.heal();
  }
}
