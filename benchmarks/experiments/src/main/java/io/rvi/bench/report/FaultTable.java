package io.rvi.bench.report;

import io.rvi.bench.campaign.FaultFinding;
import io.rvi.bench.internal.experiments.faults.FaultsReporter;
import java.util.List;

/**
 * The table of fault trials.
 *
 * @deprecated use {@link ReportFiles#sideTables(io.rvi.bench.result.Bundle)}
 */
@Deprecated
public final class FaultTable {
  private FaultTable() {}

  /** Returns the table, or an empty list if there are no trials. */
  public static List<SideTable> of(List<FaultFinding> findings) {
    return SideTable.of(FaultsReporter.sections(findings));
  }
}
