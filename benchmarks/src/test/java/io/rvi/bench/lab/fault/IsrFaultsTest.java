package io.rvi.bench.lab.fault;

/** Injects every fault into backend {@code isr}. */
final class IsrFaultsTest extends BackendFaults {
  IsrFaultsTest() {
    super("isr");
  }
}
