package io.rvi.bench.report;

import io.rvi.bench.analysis.internal.engine.RunReport;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.report.internal.DecisionView;
import io.rvi.bench.report.internal.document.TextRenderer;
import io.rvi.bench.result.internal.legacy.LegacyQualifiers;
import java.util.List;

/** The decision table as lines of a terminal. */
public final class DecisionText {
  private final DecisionTable table;

  /** A table to print. */
  public DecisionText(DecisionTable table) {
    this.table = table;
  }

  /** The measured rows. Optional columns that exceed the width are dropped and named below. */
  public List<String> lines(int width) {
    return TextRenderer.render(
        DecisionView.show(RunReport.reports(), table, LegacyQualifiers.of(table, List.of(), false)),
        width);
  }
}
