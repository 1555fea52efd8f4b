package io.rvi.bench.model;

import java.util.Arrays;
import org.apache.commons.math3.util.CombinatoricsUtils;

/**
 * Computes write unavailability, the fraction of time in which writes are impossible, from node
 * failure and repair rates. Failures are independent unless {@link #withCommonCause} is applied.
 * Correlated failures bring all designs to about the same figure, so a figure that ignores them
 * should never be shown alone.
 *
 * @param failureRate the failure rate of one node, 1/MTTF, above 0
 * @param repairRate the repair rate of one node, 1/MTTR in the same unit; for ISR, repair includes
 *     catching up
 */
record Availability(double failureRate, double repairRate) {
  private static final double MINUTES_PER_YEAR = 525_960;

  /** Returns the fraction of time in which a given node is down. */
  public double nodeDown() {
    return failureRate / (failureRate + repairRate);
  }

  /** Returns the unavailability if k of n nodes must be up, and nodes are repaired in parallel. */
  public double belowOf(int k, int n) {
    double up = 1 - nodeDown();
    double sum = 0;
    for (int i = 0; i < k; i++) {
      sum +=
          CombinatoricsUtils.binomialCoefficientDouble(n, i)
              * Math.pow(up, i)
              * Math.pow(nodeDown(), n - (double) i);
    }
    return sum;
  }

  /** Returns the unavailability if a majority of n nodes must be up. */
  public double majority(int n) {
    return belowOf(n / 2 + 1, n);
  }

  /**
   * Returns the unavailability of ISR with clean elections. Writes are refused while fewer than m
   * replicas are up, and once all are down, only the last ISR member can bring the log back.
   *
   * <p>The result is exact. It comes from the stationary distribution of a Markov chain with the
   * states (log up, i replicas failed) and (last ISR member down, j other replicas repaired).
   *
   * @param n replicas, 1 or more
   * @param m {@code min.insync.replicas}, 1 to n
   */
  public double inSyncSet(int n, int m) {
    double[][] rates = new double[2 * n][2 * n];
    for (int failed = 0; failed < n; failed++) {
      int next = failed + 1 == n ? n : failed + 1;
      rates[failed][next] = (n - failed) * failureRate;
      if (failed > 0) {
        rates[failed][failed - 1] = failed * repairRate;
      }
    }
    for (int others = 0; others < n; others++) {
      int state = n + others;
      rates[state][n - 1 - others] = repairRate;
      if (others < n - 1) {
        rates[state][state + 1] = (n - 1 - others) * repairRate;
      }
      if (others > 0) {
        rates[state][state - 1] = others * failureRate;
      }
    }
    double[] stationary = MarkovChain.stationary(rates);
    return Arrays.stream(stationary).skip(n - m + 1L).sum();
  }

  /** Combines the unavailabilities of two independent components that are both required. */
  public static double inSeries(double one, double other) {
    return 1 - (1 - one) * (1 - other);
  }

  /**
   * Returns these rates without the common-cause failures, which hit all nodes at once.
   *
   * @param beta the fraction of failures that have a common cause, 0 to 1
   */
  public Availability independentPart(double beta) {
    return new Availability((1 - beta) * failureRate, repairRate);
  }

  /**
   * Adds common-cause failures to an unavailability.
   *
   * @param independent the unavailability computed from {@link #independentPart}
   * @param beta the fraction of failures that hit all nodes at once, 0 to 1
   * @param commonRepairRate the repair rate for such a failure
   */
  public double withCommonCause(double independent, double beta, double commonRepairRate) {
    double rate = beta * failureRate;
    return inSeries(independent, rate / (rate + commonRepairRate));
  }

  /**
   * Returns the unavailability that failovers add under ISR. A leader crash interrupts writes, and
   * so does a follower crash until the follower is removed from the ISR.
   *
   * @param n the number of replicas
   * @param crashRate the crash rate of each node
   * @param leaderOutage the outage after a leader crash, in the time unit of the rate
   * @param followerOutage the outage after a follower crash
   */
  public static double inSyncFailovers(
      int n, double crashRate, double leaderOutage, double followerOutage) {
    return crashRate * (leaderOutage + (n - 1) * followerOutage);
  }

  /**
   * Returns the unavailability that failovers add under a majority quorum, where only a leader
   * crash interrupts writes.
   *
   * @param crashRate the crash rate of each node
   * @param leaderOutage the outage after a leader crash, in the time unit of the rate
   */
  public static double majorityFailovers(double crashRate, double leaderOutage) {
    return crashRate * leaderOutage;
  }

  /** Converts an unavailability to the number of nines of availability. */
  public static double nines(double down) {
    return -Math.log10(down);
  }

  /** Converts an unavailability to minutes of downtime per year. */
  public static double minutesPerYear(double down) {
    return MINUTES_PER_YEAR * down;
  }
}
