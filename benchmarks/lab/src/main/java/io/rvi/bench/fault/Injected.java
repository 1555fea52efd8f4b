package io.rvi.bench.fault;

import io.rvi.spi.StartException;

/** A fault that has been injected and not yet healed. */
public interface Injected {
  /** The fault and its victims, such as {@code kill [n2]}. */
  String what();

  /**
   * Verifies that the fault has been in effect since injection. Called once, just before healing.
   */
  FaultEvidence landed();

  /**
   * Heals the fault. A stopped node is running again afterwards, but may not have caught up yet.
   *
   * @throws StartException when a server does not start again
   */
  void heal() throws StartException;
}
