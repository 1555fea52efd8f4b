package io.rvi.bench.config;

/** What a run can measure. */
public enum ExperimentKind {
  /** Open-loop latency and throughput with all replicas up, and their baselines. */
  LATENCY,
  /**
   * How many crashes a cluster tolerates and still resumes writes, and how many disk losses its
   * records survive.
   */
  TOLERANCE,
  /** How long writes stop after each type of failure. */
  OUTAGE,
  /** The effect of slow followers, pauses and a cut link while all nodes stay alive. */
  SLOW,
  /** Latency as a function of the offered rate, and the highest sustained rate. */
  RATE,
  /** The records lost to power losses and unsafe settings, by flush class. */
  DURABILITY
}
