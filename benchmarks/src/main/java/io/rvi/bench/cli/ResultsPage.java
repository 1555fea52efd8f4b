package io.rvi.bench.cli;

import io.rvi.bench.internal.stored.Catalog;
import io.rvi.bench.internal.tools.review.StoredReview;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.BundleIndex;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The review page of a directory of published bundles. */
final class ResultsPage {
  static final String NAME = "index.html";

  private ResultsPage() {}

  /** From the current published bundles; empty if the directory publishes none. */
  static Optional<String> of(Path root) throws BundleException {
    if (new BundleIndex(root).published().isEmpty()) {
      return Optional.empty();
    }
    // The index has just been written or checked, so no bundle is left out with a note.
    List<Catalog.Entry> published =
        new Catalog(root, null, note -> {})
            .current().stream().filter(Catalog.Entry::isPublished).toList();
    return published.isEmpty() ? Optional.empty() : Optional.of(StoredReview.of(published).index());
  }
}
