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

  /** Returns the directory of a published bundle, whether it is current or superseded. */
  public static Path bundle(String id) {
    Path current = RESULTS.resolve(id);
    return Files.isDirectory(current) ? current : RESULTS.resolve("superseded").resolve(id);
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
