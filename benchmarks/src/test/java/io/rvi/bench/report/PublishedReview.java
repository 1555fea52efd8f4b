package io.rvi.bench.report;

import io.rvi.bench.internal.stored.Catalog;
import io.rvi.bench.internal.tools.review.Review;
import io.rvi.bench.internal.tools.review.StoredReview;
import io.rvi.bench.result.BundleException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The design review that recommends clusters based on the current published bundles. It is read
 * once per JVM.
 */
public final class PublishedReview {
  static final Path RESULTS = Path.of("../results");
  static final Path PAGE = RESULTS.resolve("index.html");

  private static @Nullable Review review;

  private PublishedReview() {}

  /**
   * Returns the current published bundles. A developer's local runs in the same directory are left
   * out.
   */
  public static List<Catalog.Entry> entries() throws BundleException {
    return new Catalog(RESULTS, null, note -> {})
        .current().stream().filter(Catalog.Entry::isPublished).toList();
  }

  /** Returns the review of the published bundles. */
  public static synchronized Review get() throws BundleException {
    if (review == null) {
      review = StoredReview.of(entries());
    }
    return review;
  }
}
