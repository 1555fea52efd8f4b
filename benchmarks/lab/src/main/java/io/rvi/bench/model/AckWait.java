package io.rvi.bench.model;

import org.apache.commons.math3.special.Beta;

/**
 * Models which acknowledgements a leader waits for. It maps the probability {@code f} that one node
 * has responded by some time to the probability that the leader has enough acknowledgements by
 * then.
 *
 * <p>Response times are independent and identically distributed. For followers that differ, see
 * {@link Followers}.
 */
@FunctionalInterface
public interface AckWait {
  /** Enough bisection steps to reach full double precision between 0 and 1. */
  int BISECTIONS = 60;

  /**
   * Returns the probability that the wait is over.
   *
   * @param f the probability that one node has responded, 0 to 1
   */
  double cdf(double f);

  /**
   * Inverts {@link #cdf}. Returns the probability u for which the u-quantile of a single node's
   * response time equals the p-quantile of the wait.
   *
   * @param p 0 to 1
   */
  default double nodeQuantile(double p) {
    double low = 0;
    double high = 1;
    for (int i = 0; i < BISECTIONS; i++) {
      double middle = (low + high) / 2;
      if (cdf(middle) < p) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return (low + high) / 2;
  }

  /**
   * Waits for the k fastest nodes, which is the k-th order statistic.
   *
   * @param k 0 to {@code nodes}; 0 means no wait
   * @param nodes 0 or more
   */
  static AckWait fastest(int k, int nodes) {
    if (k < 0 || k > nodes) {
      throw new IllegalArgumentException("cannot wait for " + k + " of " + nodes);
    }
    return k == 0 ? f -> 1 : f -> Beta.regularizedBeta(f, k, nodes - k + 1.0);
  }

  /**
   * Waits for all followers, as ISR does. The leader's own write is assumed to be faster.
   *
   * @param replicas n, 1 or more
   */
  static AckWait inSyncSet(int replicas) {
    return fastest(replicas - 1, replicas - 1);
  }

  /**
   * Waits for enough followers to form a majority together with the leader.
   *
   * @param replicas n, 1 or more
   */
  static AckWait majority(int replicas) {
    return fastest(replicas / 2, replicas - 1);
  }

  /**
   * Waits for all n nodes, which models ISR including the leader's own write.
   *
   * @param replicas n, 1 or more
   */
  static AckWait inSyncSetWithLeader(int replicas) {
    return fastest(replicas, replicas);
  }

  /**
   * Waits for a majority that includes the leader's own write, as in Apache Ratis.
   *
   * @param replicas n, 1 or more
   */
  static AckWait majorityWithLeader(int replicas) {
    AckWait followers = majority(replicas);
    return f -> f * followers.cdf(f);
  }

  /**
   * Waits for any majority, with or without the leader, as in the Raft dissertation (10.2.1).
   *
   * @param replicas n, 1 or more
   */
  static AckWait anyMajority(int replicas) {
    return fastest(replicas / 2 + 1, replicas);
  }
}
