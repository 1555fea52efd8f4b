package io.rvi.bench.report;

import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Catalog;
import io.rvi.bench.review.Review;
import io.rvi.bench.review.StoredReview;
import io.rvi.bench.testing.Checkout;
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

  /** A superseded sweep in which Raft was short of CPU time and Kafka missed a rate. */
  static final String OVERLOADED_SWEEP = "20270104T005208Z-ef518b12";

  private static @Nullable Review review;
  private static @Nullable Review released;

  private PublishedReview() {}

  /**
   * Returns the current published bundles. A developer's local runs in the same directory are left
   * out.
   */
  public static List<Catalog.Entry> entries() throws BundleException {
    return entries(RESULTS);
  }

  private static List<Catalog.Entry> entries(Path results) throws BundleException {
    return new Catalog(results, null, note -> {})
        .current().stream().filter(Catalog.Entry::isPublished).toList();
  }

  /** Returns the review of the published bundles. */
  public static synchronized Review get() throws BundleException {
    if (review == null) {
      review = StoredReview.of(entries());
    }
    return review;
  }

  /** Returns the review of the bundles of 1.0.0, whose figures no later run changes. */
  public static synchronized Review ofRelease() throws BundleException {
    if (released == null) {
      released = StoredReview.of(entries(Checkout.released()));
    }
    return released;
  }

  static List<Catalog.Entry> overloadedSweep() throws BundleException {
    return List.of(
        new Catalog(RESULTS, null, note -> {}).describe(Checkout.bundle(OVERLOADED_SWEEP)));
  }

  public static Review ofOverloadedSweep() throws BundleException {
    return StoredReview.of(overloadedSweep());
  }
}
