package io.rvi.bench.report;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.Catalog;
import io.rvi.bench.bundle.ResultsLayout;
import io.rvi.bench.bundle.RunFiles;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Renders the reports of published bundles with the current version of rvi. These reports are
 * stored outside the bundles, because the report inside a bundle is sealed and keeps the wording of
 * the version that ran the measurement.
 */
public final class PublishedReports {
  /** The directory of the reports, which is next to the bundles' directories. */
  public static final String DIRECTORY = "reports";

  private PublishedReports() {}

  /** The address of a bundle's report, relative to the directory that holds the bundles. */
  public static String address(String id) {
    return DIRECTORY + "/" + encoded(id) + "/" + ReportDocument.MARKDOWN;
  }

  private static String encoded(String id) {
    return URLEncoder.encode(id, StandardCharsets.UTF_8);
  }

  /**
   * Returns the Markdown and chart files of the reports, keyed by path relative to the directory
   * that holds the bundles. It also includes a bundle that is no longer current if that bundle
   * already has a report, because the report's address may have been cited.
   */
  public static Map<String, String> of(Path root, List<Catalog.Entry> current)
      throws BundleException {
    Set<String> ids = current.stream().map(one -> one.bundle().id()).collect(Collectors.toSet());
    Map<String, String> files = new TreeMap<>();
    for (Path directory : new BundleShelf(root).directories()) {
      String id = String.valueOf(directory.getFileName());
      Path report = root.resolve(DIRECTORY).resolve(id);
      if (ids.contains(id) || Files.isDirectory(report, LinkOption.NOFOLLOW_LINKS)) {
        of(Bundle.open(directory), ResultsLayout.prefix(root, directory))
            .forEach((path, text) -> files.put(DIRECTORY + "/" + id + "/" + path, text));
      }
    }
    return files;
  }

  private static Map<String, String> of(Bundle bundle, String prefix) throws BundleException {
    if (!bundle.has(RunFiles.TABLE)) {
      return Map.of();
    }
    Map<String, String> files =
        new TreeMap<>(
            new ReportDocument(Analyses.all(), StoredReport.data(bundle.checkingReads()))
                .markdown("../../" + prefix + encoded(bundle.id())));
    String notice =
        bundle
            .supersededBy()
            .map(key -> "**This run is superseded by " + key + ".**\n\n")
            .orElse("");
    files.computeIfPresent(ReportDocument.MARKDOWN, (path, text) -> notice + text);
    return files;
  }
}
