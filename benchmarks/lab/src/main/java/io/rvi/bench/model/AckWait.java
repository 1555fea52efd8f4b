package io.rvi.bench.model;

import org.apache.commons.math3.special.Beta;

/**
 * Models which acknowledgements a leader waits for. It maps the probability {@code f} that one node
 * has responded by some time to the probability that the leader has enough acknowledgements by
 * then.
 *
 * <p>Response times are independent and identically distributed.
 */
@FunctionalInterface
interface AckWait {

  /**
   * Returns the probability that the wait is over.
   *
   * @param f the probability that one node has responded, 0 to 1
   */
  double cdf(double f);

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
}
