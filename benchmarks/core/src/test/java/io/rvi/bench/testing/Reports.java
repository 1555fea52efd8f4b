package io.rvi.bench.testing;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.report.ReportDocument;

/** Reads the reports that a run stored. */
public final class Reports {
  private Reports() {}

  /** The Markdown report, followed by its reference sections. */
  public static String markdown(Bundle bundle) throws BundleException {
    return bundle.read("report/" + ReportDocument.MARKDOWN)
        + bundle.read("report/" + ReportDocument.REFERENCE);
  }
}
