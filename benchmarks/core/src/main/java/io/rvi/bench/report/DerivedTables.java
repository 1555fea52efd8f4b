package io.rvi.bench.report;

/**
 * The data files for failure tolerance, outages, durability, slow followers, rates and claims. Each
 * CSV file has one row per cell, event type or trial. The files depend only on the plan and the
 * findings, so they can be regenerated and compared.
 */
public final class DerivedTables {
  /**
   * One row per cell, with the measured and theoretical failure tolerance: crashes survived (W),
   * disk losses survived in the worst case (L), and disk losses survived with all replicas in sync
   * (L_full).
   */
  public static final String TOLERANCE = "tolerance.csv";

  /** One row per crash or disk-loss trial. */
  public static final String TOLERANCE_TRIALS = "tolerance-trials.csv";

  /** One row per cell and outage event type. */
  public static final String OUTAGES = "outages.csv";

  /** One row per outage trial. */
  public static final String OUTAGE_TRIALS = "outage-trials.csv";

  /** One row per cell and event: the records lost to power losses and unsafe settings. */
  public static final String DURABILITY = "durability.csv";

  /** One row per durability trial. */
  public static final String DURABILITY_TRIALS = "durability-trials.csv";

  /** The effect of slow followers, pauses and a cut link, with one row per cell and disturbance. */
  public static final String SLOW = "slow.csv";

  /** The slow-follower trials, with one row per cluster and disturbance. */
  public static final String SLOW_TRIALS = "slow-trials.csv";

  /** One row per cell and rate: latency against offered rate. */
  public static final String RATES = "rates.csv";

  /** The rows of {@link #RATES} as JSON, with the highest rate that each cell sustained. */
  public static final String RATES_JSON = "rates.json";

  /** The rate trials, with one row per cluster and rate. */
  public static final String RATE_TRIALS = "rate-trials.csv";

  /** The run's verdict on each claim. */
  public static final String CLAIMS = "claims.json";

  private DerivedTables() {}
}
