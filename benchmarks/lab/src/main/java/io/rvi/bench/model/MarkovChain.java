package io.rvi.bench.model;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Solves a continuous-time Markov chain by state elimination (Grassmann, Taksar and Heyman, 1985).
 * The method never subtracts, so it computes even a probability of 1e-27 accurately, where a
 * general linear solver would lose precision.
 */
final class MarkovChain {
  private MarkovChain() {}

  /**
   * Returns the long-run fraction of time spent in each state.
   *
   * @param rates the transition rates, indexed as {@code [from][to]}. The array is overwritten, and
   *     its diagonal is ignored. State 0 must be reachable from every state.
   */
  public static double[] stationary(double[][] rates) {
    int states = rates.length;
    double[] exits = new double[states];
    for (int k = states - 1; k > 0; k--) {
      exits[k] = eliminate(rates, k);
    }
    double[] shares = new double[states];
    shares[0] = 1;
    for (int k = 1; k < states; k++) {
      double inflow = 0;
      for (int i = 0; i < k; i++) {
        inflow += shares[i] * rates[i][k];
      }
      // Normalising at every step keeps extreme ratios of rates from overflowing.
      double total = inflow + exits[k];
      for (int i = 0; i < k; i++) {
        shares[i] *= exits[k] / total;
      }
      shares[k] = inflow / total;
    }
    return shares;
  }

  /** Reroutes the transitions into state k to the states below it, and returns k's exit rate. */
  private static double eliminate(double[][] rates, int k) {
    double[] from = rates[k];
    double exit = Math.max(Arrays.stream(from, 0, k).sum(), Double.MIN_NORMAL);
    // Most rates are zero, so skipping them saves most of the work.
    int[] targets = IntStream.range(0, k).filter(j -> from[j] > 0).toArray();
    for (int j : targets) {
      from[j] /= exit;
    }
    for (int i = 0; i < k; i++) {
      double[] row = rates[i];
      double into = row[k];
      if (into > 0) {
        for (int j : targets) {
          row[j] += into * from[j];
        }
      }
    }
    return exit;
  }
}
