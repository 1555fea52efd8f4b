package io.rvi.bench.cli;

import io.rvi.bench.bundle.BundleIndex;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.Catalog;
import io.rvi.bench.report.PublishedReports;
import io.rvi.bench.review.Review;
import io.rvi.bench.review.StoredReview;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Writes the review page and the current reports for a directory of published bundles. */
final class ResultsPage {
  static final String NAME = "index.html";

  private ResultsPage() {}

  /**
   * Writes the design review page and the reports for the directory's published bundles, if it has
   * any. Superseded, INVALID and incomplete bundles are left out.
   */
  static void write(Path root) throws IOException {
    if (new BundleIndex(root).published().isEmpty()) {
      return;
    }
    // Discard the catalog's notes about unreadable bundles. None is expected, because the index
    // command has just opened every bundle.
    List<Catalog.Entry> published =
        new Catalog(root, null, note -> {})
            .current().stream().filter(Catalog.Entry::isPublished).toList();
    if (published.isEmpty()) {
      return;
    }
    Review review = StoredReview.of(published);
    Map<String, String> files = new HashMap<>(review.indexCharts());
    files.put(NAME, review.index());
    files.putAll(PublishedReports.of(root, published));
    OutputFiles.write(root, files);
    for (String chart : Review.INDEX_CHARTS) {
      if (!files.containsKey(chart)) {
        Files.deleteIfExists(root.resolve(chart));
      }
    }
    for (Path bundle : new BundleShelf(root).directories()) {
      removeStale(
          root,
          root.resolve(PublishedReports.DIRECTORY).resolve(bundle.getFileName()),
          files.keySet());
    }
  }

  /**
   * Deletes the files in a report's directory that are not in {@code current}, such as charts that
   * the report no longer has.
   */
  private static void removeStale(Path root, Path report, Set<String> current) throws IOException {
    if (!Files.isDirectory(report, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    try (Stream<Path> paths = Files.walk(report)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        if (current.stream().noneMatch(file -> root.resolve(file).startsWith(path))) {
          Files.delete(path);
        }
      }
    }
  }
}
