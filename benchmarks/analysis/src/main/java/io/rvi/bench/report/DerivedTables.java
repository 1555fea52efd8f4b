package io.rvi.bench.report;

import io.rvi.bench.analysis.internal.engine.RunReport;
import io.rvi.bench.analysis.internal.figures.RunData;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import java.util.Map;

/**
 * Failures tolerated, outages, durability, slowness, rates and claims as tidy files: one row a
 * cell, a class of events or a trial. Made of plan and findings alone, so that they can be made
 * again and compared.
 */
public final class DerivedTables {
  /** One row a cell: W, L and L_full beside theory. */
  public static final String TOLERANCE = "tolerance.csv";

  /** One row a trial of crashes or losses. */
  public static final String TOLERANCE_TRIALS = "tolerance-trials.csv";

  /** One row a cell and class of events. */
  public static final String OUTAGES = "outages.csv";

  /** One row an event. */
  public static final String OUTAGE_TRIALS = "outage-trials.csv";

  /** One row a cell and event: what power losses and unsafe settings took. */
  public static final String DURABILITY = "durability.csv";

  /** One row a durability trial. */
  public static final String DURABILITY_TRIALS = "durability-trials.csv";

  /** One row a cell and level: what slow followers, pauses and a cut link did. */
  public static final String SLOW = "slow.csv";

  /** One row a level of a cluster. */
  public static final String SLOW_TRIALS = "slow-trials.csv";

  /** One row a cell and rate: latency against offered rate. */
  public static final String RATES = "rates.csv";

  /** The same, and the highest rate that each cell sustained. */
  public static final String RATES_JSON = "rates.json";

  /** One row a rate of a cluster. */
  public static final String RATE_TRIALS = "rate-trials.csv";

  /** What the run says of each claim. */
  public static final String CLAIMS = "claims.json";

  private DerivedTables() {}

  /** The files by their names in the derived section; those without a row are left out. */
  public static Map<String, String> of(Plan plan, Findings findings) {
    return new RunReport(new RunData(plan, findings, null)).files();
  }
}
