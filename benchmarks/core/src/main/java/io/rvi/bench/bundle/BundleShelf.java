package io.rvi.bench.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists and finds the bundles in a results directory. */
public final class BundleShelf {
  private final Path root;

  /**
   * Creates a view of a results directory.
   *
   * @param root the directory; if it does not exist, it counts as empty
   */
  public BundleShelf(Path root) {
    this.root = root;
  }

  /** The directory's index, whose file may not exist. */
  public BundleIndex index() {
    return new BundleIndex(root);
  }

  /**
   * The directories that look like bundles, oldest first.
   *
   * @throws BundleException if the results directory cannot be read
   */
  public List<Path> directories() throws BundleException {
    try {
      // A link such as "latest" must not make its target count twice.
      Comparator<Path> linksLast = Comparator.comparing(Files::isSymbolicLink);
      List<Path> all = new ArrayList<>();
      for (Path place : ResultsLayout.places(root)) {
        all.addAll(bundlesIn(place));
      }
      all.sort(linksLast.thenComparing(Path::toString));
      Map<Path, Path> byTarget = new LinkedHashMap<>();
      for (Path path : all) {
        byTarget.putIfAbsent(path.toRealPath(), path);
      }
      return byTarget.values().stream().sorted(Comparator.comparing(Path::getFileName)).toList();
    } catch (IOException e) {
      throw new BundleException("cannot list " + root + ": " + e.getMessage(), e);
    }
  }

  private static List<Path> bundlesIn(Path place) throws IOException {
    if (!Files.isDirectory(place)) {
      return List.of();
    }
    try (Stream<Path> paths = Files.list(place)) {
      return paths.filter(BundleShelf::looksLikeBundle).toList();
    }
  }

  private static boolean looksLikeBundle(Path directory) {
    return Files.exists(directory.resolve(BundleLayout.MANIFEST))
        || Files.exists(directory.resolve(BundleLayout.INCOMPLETE))
        || (Files.isDirectory(directory) && BundleLayout.isBundleName(directory));
  }

  /**
   * Finds a bundle by its directory, its id, or the digest prefix that its result ids contain.
   *
   * @param name a path, an id or {@code rvi:<hex>}
   * @throws NoSuchBundleException if the name matches no bundle or more than one
   * @throws BundleException if the bundle is damaged
   */
  public Bundle find(String name) throws BundleException, NoSuchBundleException {
    if (name.startsWith("rvi:")) {
      return findByDigest(name.substring("rvi:".length()));
    }
    List<Path> candidates =
        Stream.of(Path.of(name), root.resolve(name))
            .flatMap(path -> ResultsLayout.formerAndPresent(path).stream())
            .toList();
    for (Path candidate : candidates) {
      if (Files.isDirectory(candidate) && looksLikeBundle(candidate)) {
        return Bundle.open(candidate);
      }
    }
    for (Path candidate : candidates) {
      if (Files.isRegularFile(candidate)) {
        throw new NoSuchBundleException(
            name
                + " is a file; name the bundle's directory, and if this is an archive, unpack it first");
      }
      List<Path> inside = new BundleShelf(candidate).directories();
      if (!inside.isEmpty()) {
        throw new NoSuchBundleException(
            name + " contains bundles; name one, such as " + inside.get(0));
      }
    }
    throw new NoSuchBundleException("no bundle " + name + " here or in " + root + hint());
  }

  private Bundle findByDigest(String hex) throws BundleException, NoSuchBundleException {
    List<Bundle> found = new ArrayList<>();
    for (Path directory : directories()) {
      Bundle bundle = openOrSkip(directory, hex);
      if (bundle != null && bundle.digest().filter(digest -> digest.startsWith(hex)).isPresent()) {
        found.add(bundle);
      }
    }
    if (hex.isEmpty() || found.isEmpty()) {
      throw new NoSuchBundleException("no bundle rvi:" + hex + " in " + root + hint());
    }
    if (found.size() > 1) {
      throw new NoSuchBundleException(
          "rvi:" + hex + " names " + found.size() + " bundles in " + root + "; use their ids");
    }
    return found.get(0);
  }

  /**
   * Opens the bundle if its manifest contains {@code hex}, and otherwise returns null. A damaged
   * bundle also yields null, so that the other bundles can be found. It can still be opened by its
   * path.
   */
  private static @Nullable Bundle openOrSkip(Path directory, String hex) {
    try {
      // Search the manifest's text first, which is much faster than parsing and validating it.
      return Files.readString(directory.resolve(BundleLayout.MANIFEST)).contains(hex)
          ? Bundle.open(directory)
          : null;
    } catch (IOException e) {
      return null;
    }
  }

  private String hint() throws BundleException {
    List<Path> all = directories();
    return all.isEmpty()
        ? "; \"rvi run\" makes one"
        : "; the latest is " + all.get(all.size() - 1).getFileName();
  }
}
