package io.rvi.bench.bundle;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Resolves paths to their real locations, however they are written. */
public final class Places {
  /** The most symbolic links to follow, which is also Linux's limit. */
  private static final int LINKS_MAX = 40;

  private Places() {}

  /**
   * Returns the absolute path with dot segments and symbolic links resolved. Neither the path nor a
   * link's target has to exist.
   */
  public static Path real(Path path) throws IOException {
    return real(path.toAbsolutePath(), 0);
  }

  private static Path real(Path path, int links) throws IOException {
    Path parent = path.getParent();
    if (parent == null || Files.isDirectory(path)) {
      return path.toRealPath();
    }
    if (links > LINKS_MAX) {
      throw new FileSystemException(path.toString(), null, "too many levels of symbolic links");
    }
    Path place = real(parent, links).resolve(path.getFileName()).normalize();
    return Files.isSymbolicLink(place)
        ? real(place.resolveSibling(Files.readSymbolicLink(place)), links + 1)
        : place;
  }

  /**
   * Throws if an output path is a closed bundle or lies inside one, because writing there would
   * make the bundle fail verification. The message starts with the path.
   */
  public static void requireOutsideClosedBundles(Path output) throws BundleException {
    Path place;
    try {
      place = real(output);
    } catch (IOException e) {
      throw new BundleException(output + ": cannot be resolved (" + e.getMessage() + ")", e);
    }
    for (Path above = place; above != null; above = above.getParent()) {
      if (isClosedBundle(above)) {
        throw new BundleException(
            (output + ": would change the closed bundle " + above) + "; choose a place outside it",
            null);
      }
    }
  }

  private static boolean isClosedBundle(Path directory) {
    if (!Files.isRegularFile(directory.resolve(RunFiles.PLAN))) {
      return false;
    }
    try {
      return Bundle.open(directory).isComplete();
    } catch (BundleException e) {
      // An unreadable manifest may come from a newer rvi, so the directory may still be a bundle.
      // Other tools use the same file name, so also require the directory of derived files.
      return e.isDamaged()
          && Files.isDirectory(directory.resolve(BundleDirectory.DERIVED.directory()));
    }
  }
}
