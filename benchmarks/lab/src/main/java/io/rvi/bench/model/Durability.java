package io.rvi.bench.model;

/** Models the permanent loss of records. */
final class Durability {
  private Durability() {}

  /**
   * Returns the exact mean time until all copies are lost, when copies are repaired in parallel.
   * With independent failures the result may be centuries, which is meaningless (Greenan et al.,
   * "Mean time to meaningless"). Always show it next to a yearly loss probability that includes
   * correlated failures.
   *
   * @param copies r, 1 or more
   * @param lossRate the loss rate of one copy
   * @param repairRate the repair rate of one copy
   */
  public static double meanTimeToLoss(int copies, double lossRate, double repairRate) {
    double sum = 0;
    double toNext = 0;
    for (int lost = 0; lost < copies; lost++) {
      // Compute the mean time until one more copy is lost, allowing for repairs that happen first.
      double further = (copies - lost) * lossRate;
      double repaired = lost * repairRate;
      toNext = (1 + repaired * toNext) / further;
      sum += toNext;
    }
    return sum;
  }

  /**
   * Returns the mean number of records lost when all nodes lose power between periodic flushes.
   *
   * @param ratePerSecond the append rate in records
   * @param flushIntervalS the flush interval in seconds
   */
  public static double unflushed(double ratePerSecond, double flushIntervalS) {
    return ratePerSecond * flushIntervalS / 2;
  }
}
