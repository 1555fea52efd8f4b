package io.rvi.bench.bundle;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Records which bundle supersedes which, using their keys ({@code rvi:<hex>}), and which of the
 * superseded ones are kept in git history. The owner of the directory declares both, so they are
 * the only part of an index that cannot be regenerated.
 */
final class Successors {
  private final Map<String, String> byKey = new TreeMap<>();

  /** The entries that have a history, by key. Each of these keys is in {@link #byKey} too. */
  private final Map<String, IndexEntry> inHistory = new TreeMap<>();

  /**
   * Reads the superseded markers from a directory's index, which may be absent.
   *
   * @throws BundleException when the index has markers but is damaged
   */
  static Successors read(Path root) throws BundleException {
    Path file = root.resolve(BundleIndex.JSON_NAME);
    Successors successors = new Successors();
    try {
      byte[] bytes = Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0];
      // An index without superseded markers can be fully regenerated, so it is not validated.
      if (hasMarkers(bytes)) {
        JsonNode index = Json.parse(bytes);
        BundleSchemas.check(BundleIndex.JSON_NAME, index, BundleLayout.SCHEMA_VERSION);
        for (JsonNode node : index.path("bundles")) {
          IndexEntry entry = IndexEntry.of(node);
          if (entry.successor() != null) {
            successors.put(entry.key(), entry.successor());
          }
          if (entry.history() != null) {
            successors.keep(entry);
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
   * Searches an index that may be too damaged to decode. Zero bytes are skipped, because UTF-16
   * puts one beside each letter of the marker.
   */
  private static boolean hasMarkers(byte[] index) {
    return new String(index, StandardCharsets.US_ASCII)
        .replace("\0", "")
        .contains(IndexEntry.SUCCESSOR);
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
    inHistory.remove(key);
  }

  void keep(IndexEntry entry) {
    inHistory.put(entry.key(), entry);
  }

  Collection<IndexEntry> inHistory() {
    return inHistory.values();
  }

  /** Adds a bundle's markers to its entry. */
  IndexEntry mark(IndexEntry entry) {
    IndexEntry kept = inHistory.get(entry.key());
    return entry.marked(byKey.get(entry.key()), kept == null ? null : kept.history());
  }

  /** See {@link BundleIndex#explainRemoved}. */
  Optional<String> explainRemoved(String name) {
    return inHistory.values().stream()
        .filter(entry -> isNamed(entry, name))
        .max(Comparator.comparing(IndexEntry::id))
        .map(
            entry ->
                ("bundle %s (%s) is superseded by %s and is kept only in git history;"
                        + " to restore it, run this at the top of a full clone: %s")
                    .formatted(
                        entry.id(),
                        entry.key(),
                        lastSuccessor(entry.key()),
                        requireNonNull(entry.history()).restoreCommand()));
  }

  private static boolean isNamed(IndexEntry entry, String name) {
    return name.matches("rvi:.+")
        ? ("rvi:" + entry.digest()).startsWith(name)
        : Path.of(name).normalize().endsWith(entry.id())
            || name.equals(requireNonNull(entry.history()).name());
  }

  /** Follows the successors to the current one, because those between may be removed too. */
  private String lastSuccessor(String key) {
    Set<String> seen = new HashSet<>();
    String last = key;
    while (byKey.containsKey(last) && seen.add(last)) {
      last = byKey.get(last);
    }
    return last;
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
