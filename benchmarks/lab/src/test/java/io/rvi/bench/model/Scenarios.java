package io.rvi.bench.model;

import io.rvi.bench.model.Scenario.Delays;
import io.rvi.bench.model.Scenario.Failures;
import io.rvi.bench.model.Scenario.Load;
import io.rvi.bench.model.Scenario.Persistence;
import java.util.Optional;

/** Builds forecasts for the tests of availability and durability. */
final class Scenarios {
  static final double HOUR = 3_600;
  static final double YEAR = 8_766 * HOUR;

  private Scenarios() {}

  /** Returns the failure and repair times that a scenario file has by default. */
  static Failures usual(int servers) {
    return new Failures(
        1_000 * HOUR, HOUR, 0.01, HOUR, 720 * HOUR, 0.6, 0.1, servers, 50 * YEAR, 6 * HOUR, 30);
  }

  /**
   * Returns a scenario whose load saturates the leader, so that the costly latency calculation is
   * skipped.
   */
  static Scenario with(Failures failures, int minInSync) {
    DelayDistribution delay = u -> 1e-3;
    return new Scenario(
        Optional.of(minInSync),
        new Load(2, 1, Persistence.NONE),
        new Delays(1e-3, 1, delay, 1e9, delay, true),
        failures);
  }

  static Forecast isr(Failures failures, int replicas, int minInSync, boolean isColocated) {
    Scenario scenario = with(failures, minInSync);
    return Forecast.of(scenario, Outlook.of(scenario, Protocol.IN_SYNC_SET, replicas))
        .get(isColocated ? 1 : 0);
  }

  static Forecast raft(Failures failures, int replicas) {
    Scenario scenario = with(failures, 1);
    return Forecast.of(scenario, Outlook.of(scenario, Protocol.MAJORITY, replicas)).get(0);
  }

  static Forecast custom(Failures failures, int replicas, int witnesses, int write, int election) {
    return Forecast.of(with(failures, 1), new Quorums(replicas, witnesses, write, election));
  }
}
