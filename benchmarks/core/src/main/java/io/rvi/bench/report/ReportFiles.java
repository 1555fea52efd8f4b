package io.rvi.bench.report;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.RunFiles;
import java.util.Map;

/**
 * Renders the files under {@code report/}: the HTML page, its Markdown version, and each chart with
 * its data. The output depends only on the configuration, plan, environment and derived data, so
 * the same bundle gives the same bytes in every locale.
 */
public final class ReportFiles {
  /** The file name of the HTML report. */
  public static final String HTML = ReportDocument.HTML;

  /** The file name of the Markdown report. */
  public static final String MARKDOWN = ReportDocument.MARKDOWN;

  private ReportFiles() {}

  /**
   * Renders the report of a complete bundle again from its stored data.
   *
   * @return the files' texts by path
   * @throws BundleException if the bundle is incomplete or has no decision table, or a file cannot
   *     be read
   */
  public static Map<String, String> of(Bundle bundle) throws BundleException {
    if (!bundle.isComplete() || !bundle.has(RunFiles.TABLE)) {
      throw new BundleException(
          "bundle "
              + bundle.id()
              + " has no report: "
              + (bundle.isComplete() ? "no " + RunFiles.TABLE : bundle.incompleteness()),
          null);
    }
    return of(StoredReport.data(bundle));
  }

  static Map<String, String> of(ReportData data) {
    return new ReportDocument(Analyses.all(), data).files();
  }
}
