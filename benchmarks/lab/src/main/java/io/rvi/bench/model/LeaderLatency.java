package io.rvi.bench.model;

import io.rvi.bench.model.Outlook.Latency;
import io.rvi.bench.model.Scenario.Delays;
import io.rvi.bench.model.Scenario.Load;
import io.rvi.bench.model.Scenario.Persistence;

/** The latency and maximum rate of a leader that sends every record to all its followers. */
final class LeaderLatency {
  private LeaderLatency() {}

  /**
   * Computes the append latency that a client sees.
   *
   * @param followers the acknowledgements that a commit needs besides the leader's own write
   * @param isPolled whether a record has to wait for a fetch that is already in flight
   */
  public static Latency of(
      Load load, Delays delays, int replicas, AckWait followers, boolean isPolled) {
    DiscreteDistribution fsync =
        load.persistence() == Persistence.NONE
            ? DiscreteDistribution.none()
            : DiscreteDistribution.of(delays.fsync());
    double leaderMax = 1 / delays.serviceS();
    double linkMax =
        replicas == 1
            ? Double.POSITIVE_INFINITY
            : LeaderQueue.linkRateMax(
                delays.linkBytesPerSecond(), load.recordBytes(), replicas - 1);
    double diskMax =
        load.persistence() == Persistence.EACH ? 1 / fsync.mean() : Double.POSITIVE_INFINITY;
    double rateMax = Math.min(leaderMax, Math.min(linkMax, diskMax));
    String tightest = rateMax == leaderMax ? "leader" : rateMax == linkMax ? "link" : "disk";
    if (load.ratePerSecond() >= rateMax) {
      return Latency.overloaded(rateMax, tightest);
    }
    DiscreteDistribution persisted = fsync;
    double queued = new LeaderQueue(delays.serviceS()).waitConstantS(load.ratePerSecond());
    if (load.persistence() == Persistence.GROUP) {
      persisted = fsync.behindOneUnderWay(load.ratePerSecond());
    } else if (load.persistence() == Persistence.EACH) {
      // The mean wait in an M/G/1 queue (the Pollaczek-Khinchine formula).
      double busy = load.ratePerSecond() * fsync.mean();
      queued += load.ratePerSecond() * fsync.meanSquare() / (2 * (1 - busy));
    }
    DiscreteDistribution answer = persisted;
    if (replicas > 1) {
      DiscreteDistribution trip = DiscreteDistribution.of(delays.linkRtt());
      answer = (isPolled ? trip.behindOneUnderWay(load.ratePerSecond()) : trip).plus(persisted);
    }
    double own = delays.clientRtt() + delays.serviceS() + queued;
    double p50 = own + wait(persisted, answer, followers, 0.5);
    double p99 = own + wait(persisted, answer, followers, 0.99);
    return new Latency(p50 * 1e3, p99 * 1e3, rateMax, tightest);
  }

  /** Returns a quantile of the wait for the leader's own write and for enough followers. */
  private static double wait(
      DiscreteDistribution leader, DiscreteDistribution follower, AckWait followers, double p) {
    return DiscreteDistribution.quantile(
        leader, follower, (own, one) -> own * followers.cdf(one), p);
  }
}
