package io.rvi.bench.internal.analysis;

import io.rvi.bench.internal.documents.report.ReportDocument;
import io.rvi.bench.internal.stored.Catalog;
import io.rvi.bench.internal.stored.RunFiles;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The reports of published bundles as this version writes them. They stand outside the bundles,
 * whose own reports are sealed with the wording of the version that measured them.
 */
public final class PublishedReports {
  /** Their directory, beside those of the bundles. */
  public static final String DIRECTORY = "reports";

  private PublishedReports() {}

  /** The address of a bundle's report, from the directory of the bundles. */
  public static String address(String id) {
    return DIRECTORY + "/" + encoded(id) + "/" + ReportDocument.MARKDOWN;
  }

  private static String encoded(String id) {
    return URLEncoder.encode(id, StandardCharsets.UTF_8);
  }

  /** The Markdown and the charts, by their paths below the directory of the bundles. */
  public static Map<String, String> of(List<Catalog.Entry> entries) throws BundleException {
    Map<String, String> files = new TreeMap<>();
    for (Catalog.Entry entry : entries) {
      Bundle bundle = entry.bundle();
      if (bundle.has(RunFiles.TABLE)) {
        new ReportDocument(RunReport.reports(), StoredReport.data(bundle.checkingReads()))
            .markdown("../../" + encoded(bundle.id()))
            .forEach((path, text) -> files.put(DIRECTORY + "/" + bundle.id() + "/" + path, text));
      }
    }
    return files;
  }
}
