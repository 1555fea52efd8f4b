package io.rvi.bench.report;

import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.experiments.rate.RateReporter;
import io.rvi.bench.internal.figures.RunData;
import java.util.List;

/**
 * The table of latency against offered rate.
 *
 * @deprecated use {@link ReportFiles#sideTables(Plan, Findings)}
 */
@Deprecated
public final class RateReport {
  private RateReport() {}

  /** Returns the table, or an empty list if the run had no rate sweeps. */
  public static List<SideTable> of(Plan plan, Findings findings) {
    return SideTable.of(new RateReporter().tables(new RunData(plan, findings, null)));
  }
}
