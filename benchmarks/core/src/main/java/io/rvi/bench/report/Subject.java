package io.rvi.bench.report;

/**
 * A subject on which a design review needs measurements. Each subject is declared by one
 * experiment.
 */
public enum Subject {
  /** Append latency over the network links that the run uses. */
  LATENCY,
  /** Append latency at several added round trips. */
  ROUND_TRIPS,
  /** Append latency at rising rates. */
  RATES,
  /** Latency, stalls and losses in three zones. */
  ZONES,
  /** Write stalls after a crash. */
  STALLS,
  /** Pauses that are mistaken for crashes. */
  FALSE_ALARMS,
  /** How many crashes and disk losses a design survives. */
  FAILURE_COUNTS,
  /** Records lost to a power loss. */
  POWER_LOSSES,
  /** Latency and failure counts as JMH measured them. */
  JMH,
  /** Latency, stalls and losses of clusters that the user runs. */
  EXISTING_CLUSTERS
}
