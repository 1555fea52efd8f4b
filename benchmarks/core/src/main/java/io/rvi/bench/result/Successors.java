package io.rvi.bench.result;

import io.rvi.bench.internal.stored.ResultsLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Records which bundle supersedes which, using their keys ({@code rvi:<hex>}). The owner of the
 * directory declares these relations, so they are the only part of an index that cannot be
 * regenerated.
 */
final class Successors {
  static final String FIELD = "supersededBy";

  private final Map<String, String> byKey = new TreeMap<>();

  /**
   * Reads the superseded markers from a directory's index, which may be absent.
   *
   * @throws BundleException when the index has markers but is damaged
   */
  static Successors read(Path root) throws BundleException {
    Path file = root.resolve(BundleIndex.JSON_NAME);
    Successors successors = new Successors();
    try {
      String text =
          Files.isRegularFile(file)
              ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
              : "";
      // An index without superseded markers can be fully regenerated, so it is not validated.
      if (text.contains(FIELD)) {
        JsonNode index = Json.parse(text.replaceFirst("^\uFEFF", ""));
        BundleSchemas.check(BundleIndex.JSON_NAME, index, BundleLayout.SCHEMA_VERSION);
        for (JsonNode entry : index.path("bundles")) {
          if (entry.has(FIELD)) {
            successors.put(entry.path("key").asString(), entry.path(FIELD).asString());
          }
        }
      }
      return successors;
    } catch (IOException e) {
      throw new BundleException("cannot read " + file + ": " + e.getMessage(), e);
    } catch (IllegalArgumentException e) {
      throw BundleException.damaged(
          (file + ": " + e.getMessage())
              + "; repair it, or delete it and mark the superseded bundles again with rvi index",
          e);
    }
  }

  /**
   * Finds a bundle's successor. It searches the index of the bundle's results directory and then,
   * if the bundle's directory is a link, that of the link's target.
   */
  static Optional<String> find(Path directory, String key) throws BundleException {
    Path target;
    try {
      target = directory.toRealPath();
    } catch (IOException e) {
      throw new BundleException("bundle " + directory + ": " + e.getMessage(), e);
    }
    for (Path place :
        Stream.of(directory.toAbsolutePath().normalize(), target).distinct().toList()) {
      Optional<String> successor = read(ResultsLayout.rootOf(place)).of(key);
      if (successor.isPresent()) {
        return successor;
      }
    }
    return Optional.empty();
  }

  Optional<String> of(String key) {
    return Optional.ofNullable(byKey.get(key));
  }

  void put(String key, String successor) {
    byKey.put(key, successor);
  }

  void remove(String key) {
    byKey.remove(key);
  }

  /** Whether following the successors of a bundle leads back to it. */
  boolean isCircular(String key) {
    Set<String> seen = new HashSet<>();
    String next = byKey.get(key);
    while (next != null && seen.add(next)) {
      next = byKey.get(next);
    }
    return seen.contains(key);
  }

  /**
   * Checks the superseded markers of the bundles in {@code present}. Returns each problem together
   * with its remedy.
   */
  List<String> problems(List<String> present) {
    List<String> problems = new ArrayList<>();
    for (String key : present) {
      String successor = byKey.get(key);
      if (successor != null && (isCircular(key) || !present.contains(successor))) {
        problems.add(
            (BundleIndex.JSON_NAME + ": " + key + " is superseded by " + successor)
                + (isCircular(key)
                    ? ", which forms a cycle; "
                    : ", which is not here; restore it, or ")
                + ("run rvi index with --supersede " + key + " --by NEW or --reinstate " + key));
      }
    }
    return problems;
  }
}
