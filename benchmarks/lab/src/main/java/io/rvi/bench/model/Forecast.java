package io.rvi.bench.model;

import io.rvi.bench.model.Scenario.Failures;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The model's forecast for one deployment. {@code predict --json} prints it directly, so its
 * component names are part of the API.
 *
 * @param modelOnly whether no backend implements the design, so that no run can check the figures
 * @param minInSync null unless the design is ISR
 * @param quorums null if the design is ISR
 * @param machines the number of machines, including those for ZooKeeper
 * @param machineFailuresTolerated how many arbitrary machines may fail without stopping writes
 * @param powerLossesTolerated how many replicas may lose power, at the worst moment, without the
 *     loss of an acknowledged record
 * @param bounds null for a model-only design
 */
public record Forecast(
    Design design,
    boolean modelOnly,
    int replicas,
    @Nullable Integer minInSync,
    @Nullable Quorums quorums,
    int machines,
    int machineFailuresTolerated,
    int powerLossesTolerated,
    Tolerance tolerance,
    Outlook.Latency latency,
    Outlook.Writes availability,
    Loss durability,
    Outlook.Bill cost,
    @Nullable Bounds bounds) {
  private static final double SECONDS_PER_YEAR = 365.25 * 86_400;

  /**
   * The largest replica count that is solved exactly. With more replicas and co-located ZooKeeper
   * servers, the Markov chain for disk losses has up to 5,000 states and takes seconds to solve.
   */
  private static final int EXACT_REPLICAS_MAX = 7;

  /** The protocol and, for ISR, where ZooKeeper runs. */
  public enum Design {
    ISR_DEDICATED,
    ISR_COLOCATED,
    RAFT,
    CUSTOM_QUORUMS
  }

  /**
   * The probability that disk failures destroy an acknowledged record within a year.
   *
   * @param yearlyLossIndependent the same probability without the failures that hit all machines at
   *     once
   */
  public record Loss(double yearlyLoss, double yearlyLossIndependent) {}

  /**
   * The pessimistic bounds from {@link Outlook}.
   *
   * @param minutesPerYear the downtime if writes always needed ZooKeeper; null for a design without
   *     it
   * @param yearlyLoss the loss probability if every record stayed on the fewest replicas allowed
   */
  public record Bounds(@Nullable Double minutesPerYear, double yearlyLoss) {}

  /**
   * Returns a forecast for each way to deploy the outlook's protocol. Raft has one, and ISR has
   * two: with dedicated and with co-located ZooKeeper servers.
   */
  public static List<Forecast> of(Scenario scenario, Outlook outlook) {
    if (outlook.protocol() == Protocol.IN_SYNC_SET) {
      return List.of(
          isr(Design.ISR_DEDICATED, scenario, outlook),
          isr(Design.ISR_COLOCATED, scenario, outlook));
    }
    return List.of(
        quorums(
            Design.RAFT,
            scenario,
            Quorums.majority(outlook.replicas()),
            outlook.latency(),
            new Bounds(null, outlook.durability().yearlyLossAtAck())));
  }

  /**
   * Forecasts a model-only design, which no backend implements. As in Raft, the leader pushes
   * records to all followers, including witnesses.
   */
  public static Forecast of(Scenario scenario, Quorums quorums) {
    Outlook.Latency latency = pushed(scenario.load(), scenario.delays(), quorums);
    return quorums(Design.CUSTOM_QUORUMS, scenario, quorums, latency, null);
  }

  /** Returns the latency of this design under a different load and different delays. */
  public Outlook.Latency latencyUnder(Scenario.Load load, Scenario.Delays delays) {
    return quorums == null
        ? Outlook.latency(load, delays, Protocol.IN_SYNC_SET, replicas)
        : pushed(load, delays, quorums);
  }

  private static Outlook.Latency pushed(
      Scenario.Load load, Scenario.Delays delays, Quorums quorums) {
    AckWait followers = AckWait.fastest(quorums.write() - 1, quorums.replicas() - 1);
    return LeaderLatency.of(load, delays, quorums.replicas(), followers, false);
  }

  private static Forecast quorums(
      Design design,
      Scenario scenario,
      Quorums quorums,
      Outlook.Latency latency,
      @Nullable Bounds bounds) {
    Failures failures = scenario.failures();
    FailureChain chain = FailureChain.of(quorums);
    Tolerance tolerance = quorums.tolerance();
    double failovers =
        tolerance.writesResume() == 0
            ? 0
            : Availability.majorityFailovers(
                1 / failures.crashInterval(), failures.detection() + failures.election());
    return new Forecast(
        design,
        design == Design.CUSTOM_QUORUMS,
        quorums.replicas(),
        null,
        quorums,
        quorums.replicas(),
        tolerance.writesResume(),
        syncs(scenario) ? quorums.replicas() : quorums.unsyncedPowerLosses(),
        tolerance,
        latency,
        writes(failures, chain.unavailability(failures), failovers),
        loss(failures, chain),
        new Outlook.Bill(quorums.fullReplicas(), quorums.replicas() - 1, 0),
        bounds);
  }

  private static Forecast isr(Design design, Scenario scenario, Outlook outlook) {
    Failures failures = scenario.failures();
    int replicas = outlook.replicas();
    int minInSync = outlook.durability().copiesAtAck();
    int servers = failures.zooKeeperServers();
    int spareServers = (servers - 1) / 2;
    boolean isColocated = design == Design.ISR_COLOCATED;
    Sizing shared = new Sizing(Protocol.IN_SYNC_SET, replicas, minInSync, syncs(scenario), servers);
    int machines = isColocated ? shared.machines() : replicas + servers;
    // Writes stop once ZooKeeper has lost its quorum and a replica has failed too. With co-located
    // servers, one machine failure can contribute to both.
    int tolerated =
        isColocated ? shared.machineFailures() : Math.min(replicas - minInSync, spareServers + 1);
    FailureChain exact = FailureChain.ofIsr(machines, replicas, minInSync, servers);
    FailureChain forLoss = exact;
    if (!isColocated) {
      // Leave dedicated ZooKeeper servers out of the loss model. They rarely fail at the same time
      // as disks, and they would multiply the number of states.
      forLoss = FailureChain.ofIsr(replicas, replicas, minInSync, 0);
    } else if (replicas > Math.max(servers, EXACT_REPLICAS_MAX)) {
      // The exact chain is too large, so model only ZooKeeper's main effect: the ISR can shrink
      // only while ZooKeeper has a quorum.
      int baseline = Math.max(minInSync, servers - spareServers);
      forLoss = FailureChain.ofIsr(replicas, replicas, baseline, 0);
    }
    return new Forecast(
        design,
        false,
        replicas,
        minInSync,
        null,
        machines,
        tolerated,
        // A replica that may have lost data is not elected, so one intact copy is enough to survive
        // a power loss.
        syncs(scenario) ? replicas : minInSync - 1,
        outlook.tolerance(),
        outlook.latency(),
        writes(failures, exact.unavailability(failures), outlook.availability().failovers()),
        loss(failures, forLoss),
        new Outlook.Bill(replicas, replicas - 1, machines - replicas),
        new Bounds(
            outlook.availability().minutesPerYear(), outlook.durability().yearlyLossAtAck()));
  }

  private static boolean syncs(Scenario scenario) {
    return scenario.load().persistence() != Scenario.Persistence.NONE;
  }

  /** Adds common-cause failures and failovers to the unavailability from independent failures. */
  public static Outlook.Writes writes(Failures failures, double independent, double failovers) {
    double common =
        new Availability(1 / failures.mttf(), 1 / failures.mttr())
            .withCommonCause(independent, failures.commonShare(), 1 / failures.commonMttr());
    double total = Availability.inSeries(common, failovers);
    return new Outlook.Writes(
        independent,
        common,
        failovers,
        total,
        Availability.nines(total),
        Availability.minutesPerYear(total));
  }

  private static Loss loss(Failures failures, FailureChain chain) {
    double independent = chain.lossRate(failures);
    double common = failures.commonShare() / failures.diskMttf();
    return new Loss(
        -Math.expm1(-SECONDS_PER_YEAR * (independent + common)),
        -Math.expm1(-SECONDS_PER_YEAR * independent));
  }
}
