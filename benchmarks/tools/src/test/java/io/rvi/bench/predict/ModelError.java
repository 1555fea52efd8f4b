package io.rvi.bench.predict;

/**
 * A modelled latency beside the measured one. An error of -0.2 means that the modelled latency is
 * 20% too low.
 */
record ModelError(Observation measured, Estimate modelled) {
  /** The relative error of the median. */
  public double ofP50() {
    return modelled.p50Ms() / measured.p50Ms() - 1;
  }

  /** The relative error of the p99. */
  public double ofP99() {
    return modelled.p99Ms() / measured.p99Ms() - 1;
  }
}
