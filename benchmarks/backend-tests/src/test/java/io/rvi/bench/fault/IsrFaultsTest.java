package io.rvi.bench.fault;

/** Runs the fault injection tests against backend {@code isr}. */
final class IsrFaultsTest extends BackendFaults {
  IsrFaultsTest() {
    super("isr");
  }
}
