package io.rvi.bench.report;

import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.experiments.slow.SlowReporter;
import io.rvi.bench.internal.figures.RunData;
import java.util.List;

/**
 * The table of slow followers, pauses and a cut link.
 *
 * @deprecated use {@link ReportFiles#sideTables(Plan, Findings)}
 */
@Deprecated
public final class SlowReport {
  private SlowReport() {}

  /** Returns the table, or an empty list if the run had no slow-follower trials. */
  public static List<SideTable> of(Plan plan, Findings findings) {
    return SideTable.of(new SlowReporter().tables(new RunData(plan, findings, null)));
  }
}
