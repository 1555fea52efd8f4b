package io.rvi.bench.stats;

/**
 * Computes an upper bound on the probability of an event that was never observed. That probability
 * is not necessarily zero.
 */
public final class ZeroEvents {
  private static final double ERROR = 0.05;

  private ZeroEvents() {}

  /**
   * Returns the 95% upper confidence bound on the event's probability per trial.
   *
   * @param trials the number of trials, none of which showed the event; 1 or more
   * @return above 0, below 1
   */
  public static double upperBound95(int trials) {
    if (trials < 1) {
      throw new IllegalArgumentException("no bound without trials");
    }
    return 1 - Math.pow(ERROR, 1.0 / trials);
  }
}
