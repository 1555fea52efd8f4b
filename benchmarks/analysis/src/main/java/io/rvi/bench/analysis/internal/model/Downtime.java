package io.rvi.bench.analysis.internal.model;

import io.rvi.bench.model.Availability;
import io.rvi.bench.model.Outlook;
import io.rvi.bench.model.Protocol;
import io.rvi.bench.model.Scenario;
import io.rvi.bench.model.Scenario.Failures;
import io.rvi.bench.model.internal.Forecast;
import java.util.Optional;

/**
 * The minutes a year in which a design accepts no writes, as {@code rvi predict} models them. They
 * leave out failures of all machines at once, which stop every design alike and would hide the
 * differences. The model knows no zones, network partitions, planned restarts or slow nodes.
 *
 * @param outageMinutes while too many machines are down at the same time
 * @param failoverMinutes while crashes are detected and leaders elected
 */
public record Downtime(double outageMinutes, double failoverMinutes) {
  private static final double SECONDS_PER_HOUR = 3_600;

  // A forecast needs these, although its availability does not depend on them.
  private static final Scenario.Load ANY_LOAD = new Scenario.Load(1, 1, Scenario.Persistence.NONE);
  private static final Scenario.Delays ANY_DELAYS =
      new Scenario.Delays(0, 1e-6, share -> 0, Double.MAX_VALUE, share -> 0, false);

  /**
   * How often machines fail, and for how long. None of this is measured.
   *
   * @param mttfHours the mean time to a failure that keeps one machine down
   * @param mttrHours the mean time to repair it, including catching up
   * @param commonShare the share of those failures that hit all machines at once
   * @param crashIntervalHours the mean time between crashes of one node, including brief ones
   * @param detectionMs from a crash to its detection
   * @param electionMs from detection to the first acknowledgement
   * @param coordinators the ZooKeeper servers or controllers of an in-sync set
   */
  public record Assumptions(
      double mttfHours,
      double mttrHours,
      double commonShare,
      double crashIntervalHours,
      double detectionMs,
      double electionMs,
      int coordinators) {
    /** The defaults of {@code rvi predict}. */
    public static final Assumptions DEFAULTS = new Assumptions(1_000, 1, 0.01, 720, 600, 100, 3);

    /** The same with another failure detection time, such as a product's default. */
    public Assumptions withDetectionMs(double ms) {
      return new Assumptions(
          mttfHours, mttrHours, commonShare, crashIntervalHours, ms, electionMs, coordinators);
    }

    /** The last three values affect only durability. */
    private Failures failures() {
      return new Failures(
          mttfHours * SECONDS_PER_HOUR,
          mttrHours * SECONDS_PER_HOUR,
          commonShare,
          mttrHours * SECONDS_PER_HOUR,
          crashIntervalHours * SECONDS_PER_HOUR,
          detectionMs / 1e3,
          electionMs / 1e3,
          coordinators,
          mttfHours * SECONDS_PER_HOUR,
          mttrHours * SECONDS_PER_HOUR,
          0);
    }
  }

  /**
   * The downtime of a design.
   *
   * @param minInSync 1 for a majority
   * @param isColocated whether the coordinators share the replicas' machines; ignored for a
   *     majority
   */
  public static Downtime of(
      Protocol protocol, int replicas, int minInSync, boolean isColocated, Assumptions assumed) {
    Scenario scenario =
        new Scenario(Optional.of(minInSync), ANY_LOAD, ANY_DELAYS, assumed.failures());
    Forecast.Design other =
        isColocated ? Forecast.Design.ISR_DEDICATED : Forecast.Design.ISR_COLOCATED;
    Outlook.Writes writes =
        Forecast.of(scenario, Outlook.of(scenario, protocol, replicas)).stream()
            .filter(forecast -> forecast.design() != other)
            .findFirst()
            .orElseThrow()
            .availability();
    return new Downtime(
        Availability.minutesPerYear(writes.independent()),
        Availability.minutesPerYear(writes.failovers()));
  }

  /** Outages and failovers together. */
  public double minutesPerYear() {
    return outageMinutes + failoverMinutes;
  }
}
