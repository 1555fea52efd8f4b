package io.rvi.bench.testing;

import java.nio.file.Files;
import java.nio.file.Path;

/** Locates the project's files from the directory of any module. */
public final class Checkout {
  public static final Path ROOT = findRoot();

  /**
   * The directory of the published bundles. A user's own runs are stored there too, so tests must
   * open a bundle by its id.
   */
  public static final Path RESULTS = ROOT.resolve("results");

  private Checkout() {}

  /**
   * Returns the directory of a published bundle. A superseded one comes from {@link #released}, so
   * only a slow test may ask for it.
   */
  public static Path bundle(String id) {
    Path current = RESULTS.resolve(id);
    if (Files.isDirectory(current)) {
      return current;
    }
    Path released = released().resolve(id);
    return Files.isDirectory(released) ? released : released().resolve("superseded").resolve(id);
  }

  /** Returns the results directory of 1.0.0, with all its bundles. It needs git history. */
  public static Path released() {
    return ReleasedResults.directory();
  }

  private static Path findRoot() {
    Path start = Path.of("").toAbsolutePath();
    for (Path directory = start; directory != null; directory = directory.getParent()) {
      if (Files.isDirectory(directory.resolve(".mvn"))) {
        return directory;
      }
    }
    throw new IllegalStateException(start + " is outside the checkout; run tests from a module");
  }
}
