package io.rvi.bench.model;

/**
 * Models the leader as a queue, following Paxi (Ailijiang et al., SIGMOD 2019). The busiest node's
 * service time per record limits the throughput, and dominates latency near that limit. ISR and
 * Raft exchange the same messages for the same replica count n, and differ only in which
 * acknowledgements they wait for. Times are in seconds, and rates are per second.
 *
 * @param serviceS the leader's service time per record, above 0
 */
record LeaderQueue(double serviceS) {

  /** Returns the rate at which the leader is saturated. */
  public double rateMax() {
    return 1 / serviceS;
  }

  /** Returns the fraction of time in which the leader is busy at a given record rate. */
  public double utilisation(double rate) {
    return rate * serviceS;
  }

  /**
   * Returns the mean queueing time with exponential service times (M/M/1).
   *
   * @param rate the Poisson arrival rate of records, below {@link #rateMax}
   */
  public double waitExponentialS(double rate) {
    double busy = requireStable(rate);
    return busy * serviceS / (1 - busy);
  }

  /**
   * Returns the mean queueing time with constant service times (M/D/1).
   *
   * @param rate the Poisson arrival rate of records, below {@link #rateMax}
   */
  public double waitConstantS(double rate) {
    return waitExponentialS(rate) / 2;
  }

  /**
   * Returns the record rate that saturates the leader's outgoing link.
   *
   * @param bytesPerSecond the link's bandwidth
   * @param followers N, 1 or more
   */
  public static double linkRateMax(double bytesPerSecond, double recordBytes, int followers) {
    return bytesPerSecond / (followers * recordBytes);
  }

  private double requireStable(double rate) {
    double busy = utilisation(rate);
    if (!(busy >= 0 && busy < 1)) {
      throw new IllegalArgumentException(
          "at " + rate + " a second the queue grows without end; at most " + rateMax());
    }
    return busy;
  }
}
