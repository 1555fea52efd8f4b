package io.rvi.bench.model;

import io.rvi.bench.model.Scenario.Delays;
import io.rvi.bench.model.Scenario.Failures;
import io.rvi.bench.model.Scenario.Load;
import io.rvi.bench.model.Scenario.Persistence;
import org.jspecify.annotations.Nullable;

/**
 * The theoretical prediction for one protocol and replica count under a {@link Scenario}. It is
 * plain data that serializes directly to JSON. Nodes are identical, and fail independently except
 * for common-cause failures. The model ignores any overhead that an implementation adds.
 *
 * <p>Two figures are pessimistic bounds, not forecasts. ISR's {@link #availability} assumes that
 * writes always need ZooKeeper, and {@link Records#yearlyLossAtAck} assumes that every record stays
 * on the fewest replicas allowed. {@code rvi predict} prints them next to its forecasts.
 *
 * @param replicas the replica count n
 * @param minInSync {@code min.insync.replicas}, or null for a majority quorum
 * @param latency the append latency
 * @param tolerance the numbers of crashes and permanent node losses that the log tolerates
 * @param availability the write availability
 * @param durability the durability of acknowledged records
 */
public record Outlook(
    Protocol protocol,
    int replicas,
    @Nullable Integer minInSync,
    Latency latency,
    Tolerance tolerance,
    Writes availability,
    Records durability,
    Bill cost) {
  private static final double SECONDS_PER_YEAR = 365.25 * 86_400;

  /**
   * The append latency that a client sees at the scenario's rate.
   *
   * @param p50Ms the median, or null if the rate is not sustainable
   * @param p99Ms the 99th percentile, or null if the rate is not sustainable
   * @param rateMax the maximum sustainable rate per second
   * @param tightest the bottleneck that determines {@code rateMax}: leader, link or disk
   */
  public record Latency(
      @Nullable Double p50Ms, @Nullable Double p99Ms, double rateMax, String tightest) {
    public static Latency overloaded(double rateMax, String tightest) {
      return new Latency(null, null, rateMax, tightest);
    }
  }

  /**
   * Write unavailability, as fractions of time.
   *
   * @param independent the unavailability from independent node failures that outlast a failover
   * @param common {@code independent} combined with the failures that hit all nodes at once
   * @param failovers the unavailability that failovers add
   * @param total {@code common} and {@code failovers} combined
   * @param nines the total, as nines of availability
   * @param minutesPerYear the total, as downtime per year
   */
  public record Writes(
      double independent,
      double common,
      double failovers,
      double total,
      double nines,
      double minutesPerYear) {}

  /**
   * The risk of losing acknowledged records.
   *
   * @param copiesAtAck the fewest copies with which a record can be acknowledged
   * @param yearlyLossAtAck the probability of losing all those copies within a year, if no other
   *     replica catches up
   * @param yearlyLossFull the same probability once every replica has the record
   * @param lostInPowerLoss the mean number of records lost when all nodes lose power
   */
  public record Records(
      int copiesAtAck, double yearlyLossAtAck, double yearlyLossFull, double lostInPowerLoss) {}

  /**
   * The resource cost.
   *
   * @param stored bytes stored per byte appended
   * @param sent bytes that the leader sends per byte appended
   * @param furtherNodes the number of ZooKeeper servers needed in addition to the replicas; all
   *     logs share them
   */
  public record Bill(int stored, int sent, int furtherNodes) {}

  /**
   * Computes the prediction.
   *
   * @param replicas n, 1 or more
   * @throws IllegalArgumentException if {@code min.insync.replicas} exceeds the replica count
   */
  public static Outlook of(Scenario scenario, Protocol protocol, int replicas) {
    int min = scenario.minInSync().orElse(replicas / 2 + 1);
    Tolerance tolerance = protocol.tolerance(replicas, min);
    boolean isInSync = protocol == Protocol.IN_SYNC_SET;
    return new Outlook(
        protocol,
        replicas,
        isInSync ? min : null,
        latency(scenario.load(), scenario.delays(), protocol, replicas),
        tolerance,
        writes(scenario.failures(), protocol, replicas, min),
        records(scenario, tolerance, replicas),
        new Bill(replicas, replicas - 1, isInSync ? scenario.failures().zooKeeperServers() : 0));
  }

  /**
   * Computes only the latency.
   *
   * @param replicas n, 1 or more
   */
  public static Latency latency(Load load, Delays delays, Protocol protocol, int replicas) {
    boolean isPolled = protocol == Protocol.IN_SYNC_SET && !delays.isFetchPipelined();
    return LeaderLatency.of(load, delays, replicas, protocol.followers(replicas), isPolled);
  }

  private static Writes writes(Failures failures, Protocol protocol, int replicas, int min) {
    Availability nodes = new Availability(1 / failures.mttf(), 1 / failures.mttr());
    Availability alone = nodes.independentPart(failures.commonShare());
    double independent = down(alone, failures, protocol, replicas, min);
    double outage = failures.detection() + failures.election();
    double failovers = 0;
    if (protocol.tolerance(replicas, min).writesResume() > 0) {
      failovers =
          protocol == Protocol.IN_SYNC_SET
              ? Availability.inSyncFailovers(
                  replicas, 1 / failures.crashInterval(), outage, failures.detection())
              : Availability.majorityFailovers(1 / failures.crashInterval(), outage);
    }
    return Forecast.writes(failures, independent, failovers);
  }

  /** Returns an upper bound on unavailability, by assuming that ISR always needs ZooKeeper. */
  private static double down(
      Availability nodes, Failures failures, Protocol protocol, int replicas, int min) {
    return protocol == Protocol.IN_SYNC_SET
        ? Availability.inSeries(
            nodes.inSyncSet(replicas, min), nodes.majority(failures.zooKeeperServers()))
        : nodes.majority(replicas);
  }

  private static Records records(Scenario scenario, Tolerance tolerance, int replicas) {
    int copies = tolerance.permanentLoss() + 1;
    Failures failures = scenario.failures();
    double lost =
        scenario.load().persistence() == Persistence.NONE
            ? Durability.unflushed(scenario.load().ratePerSecond(), failures.pageCacheAge())
            : 0;
    return new Records(copies, yearlyLoss(failures, copies), yearlyLoss(failures, replicas), lost);
  }

  /**
   * Returns the probability of losing all copies within a year, either through independent disk
   * losses or through one common-cause failure.
   */
  private static double yearlyLoss(Failures failures, int copies) {
    double lossRate = 1 / failures.diskMttf();
    double alone = (1 - failures.commonShare()) * lossRate;
    double atOnce = failures.commonShare() * lossRate;
    double meanTime = Durability.meanTimeToLoss(copies, alone, 1 / failures.diskRepair());
    return -Math.expm1(-SECONDS_PER_YEAR * (1 / meanTime + atOnce));
  }
}
