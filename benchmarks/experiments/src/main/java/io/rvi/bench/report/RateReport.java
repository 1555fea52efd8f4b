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

  /** The table; none if the run had no such trials. */
  public static List<SideTable> of(Plan plan, Findings findings) {
    return SideTable.of(new RateReporter().tables(new RunData(plan, findings, null)));
  }
}
