package io.rvi.bench.internal.stored;

import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.Section;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Where a path leads, however it is spelled. */
public final class Places {
  /** Linux's own limit. */
  private static final int LINKS_MAX = 40;

  private Places() {}

  /** The absolute path without dots and links. Neither it nor a link's target has to exist. */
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
   * Throws if a file or directory that is to be written is, or lies in, a closed bundle, which
   * would then fail its verification. The message starts with the path.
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
      // An unreadable manifest may be a newer rvi's, but other tools use that file name too.
      return e.isDamaged() && Files.isDirectory(directory.resolve(Section.DERIVED.directory()));
    }
  }
}
