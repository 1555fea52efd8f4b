package io.rvi.bench.report;

import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.experiments.durability.DurabilityReporter;
import io.rvi.bench.internal.figures.RunData;
import java.util.List;

/**
 * The table of durability trials.
 *
 * @deprecated use {@link ReportFiles#sideTables(Plan, Findings)}
 */
@Deprecated
public final class DurabilityReport {
  private DurabilityReport() {}

  /** Returns the table, or an empty list if the run had no durability trials. */
  public static List<SideTable> of(Plan plan, Findings findings) {
    return SideTable.of(new DurabilityReporter().tables(new RunData(plan, findings, null)));
  }
}
