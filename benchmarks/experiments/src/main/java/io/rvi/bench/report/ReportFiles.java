package io.rvi.bench.report;

import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.analysis.RunReport;
import io.rvi.bench.internal.analysis.StoredReport;
import io.rvi.bench.internal.documents.ReportData;
import io.rvi.bench.internal.documents.render.Section;
import io.rvi.bench.internal.documents.report.ReportDocument;
import io.rvi.bench.internal.experiments.latency.LatencyVerdicts;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.stored.MeaningFiles;
import io.rvi.bench.internal.stored.meaning.Meanings;
import io.rvi.bench.internal.stored.meaning.Problem;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.CitedFigure;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Renders the files under {@code report/}: the HTML page, its Markdown version, each chart with its
 * data, and a draft decision record. The output depends only on the configuration, plan,
 * environment and derived data, so the same bundle gives the same bytes in every locale.
 */
public final class ReportFiles {
  /** The file name of the HTML report. */
  public static final String HTML = ReportDocument.HTML;

  /** The file name of the Markdown report. */
  public static final String MARKDOWN = ReportDocument.MARKDOWN;

  /** The file name of the draft decision record. */
  public static final String DECISION_RECORD = ReportDocument.DECISION_RECORD;

  private ReportFiles() {}

  /**
   * Renders the report of a run whose bundle is still being written.
   *
   * @param plan the text of {@code plan.json}
   * @param parity the text of {@code config/parity.json}
   * @param sideTables the tables to show in addition to the decision table
   * @return the files' texts by path
   */
  public static Map<String, String> of(
      Derived derived,
      Conditions conditions,
      String plan,
      String parity,
      List<SideTable> sideTables) {
    List<Section> tables = sideTables.stream().map(SideTable::section).toList();
    List<CitedFigure> figures =
        Stream.concat(derived.figures().stream(), derived.curves().stream()).toList();
    Meanings meanings = MeaningFiles.inferred(plan, figures, conditions.standing().reasons());
    return of(
        ReportData.of(
            derived,
            meanings,
            StoredReport.inferred(derived.table(), figures, conditions),
            conditions,
            plan,
            parity,
            tables));
  }

  /**
   * Renders the report of a complete bundle again from its stored data.
   *
   * @return the files' texts by path
   * @throws BundleException if the bundle is incomplete or has no decision table, or a file cannot
   *     be read
   */
  public static Map<String, String> of(Bundle bundle) throws BundleException {
    if (!bundle.isComplete() || !bundle.has(RunJson.TABLE_PATH)) {
      throw new BundleException(
          "bundle "
              + bundle.id()
              + " has no report: "
              + (bundle.isComplete() ? "no " + RunJson.TABLE_PATH : bundle.incompleteness()),
          null);
    }
    return of(StoredReport.data(bundle));
  }

  /**
   * The experiment-specific tables of a complete bundle.
   *
   * @throws BundleException if a file cannot be read
   */
  public static List<SideTable> sideTables(Bundle bundle) throws BundleException {
    return SideTable.of(StoredReport.sections(bundle));
  }

  /**
   * The reasons why the run's latencies cannot be compared.
   *
   * @return one reason for each cell and percentile whose repetitions differ too much; usually
   *     empty
   */
  public static List<String> doubts(Plan plan, Findings findings) {
    return new LatencyVerdicts(plan, findings).problems().stream().map(Problem::text).toList();
  }

  /** The experiment-specific tables of a run. */
  public static List<SideTable> sideTables(Plan plan, Findings findings) {
    return SideTable.of(new RunReport(new RunData(plan, findings, null)).tables());
  }

  static Map<String, String> of(ReportData data) {
    return new ReportDocument(RunReport.reports(), data).files();
  }
}
