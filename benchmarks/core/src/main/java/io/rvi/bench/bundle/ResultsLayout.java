package io.rvi.bench.bundle;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Says where a results directory keeps its bundles. A directory of published bundles may keep the
 * superseded ones in a subdirectory, which shares its index. In any other directory, a subdirectory
 * of that name is the user's own business.
 */
public final class ResultsLayout {
  private static final String PUBLISHED = "PUBLISHED";
  private static final String SUPERSEDED = "superseded";

  private ResultsLayout() {}

  /** Whether a directory is marked as one of published bundles. */
  public static boolean isPublished(Path root) {
    return Files.exists(root.resolve(PUBLISHED));
  }

  /** Returns the directories whose bundles belong to {@code root}. They need not exist. */
  public static List<Path> places(Path root) {
    return isPublished(root) ? List.of(root, root.resolve(SUPERSEDED)) : List.of(root);
  }

  /** Returns a bundle's path, followed by the path that it has if it was moved aside. */
  public static List<Path> formerAndPresent(Path bundle) {
    Path name = bundle.getFileName();
    return name == null
        ? List.of(bundle)
        : places(bundle.resolveSibling("")).stream().map(place -> place.resolve(name)).toList();
  }

  /** Returns what precedes the id in the address of one of {@code root}'s bundles. */
  public static String prefix(Path root, Path bundle) {
    return bundle.startsWith(root.resolve(SUPERSEDED)) ? SUPERSEDED + "/" : "";
  }

  /** Returns the results directory whose index lists a bundle. */
  public static Path rootOf(Path bundle) {
    Path parent = bundle.resolveSibling("");
    return parent.endsWith(SUPERSEDED) && isPublished(parent.resolveSibling(""))
        ? parent.resolveSibling("")
        : parent;
  }
}
