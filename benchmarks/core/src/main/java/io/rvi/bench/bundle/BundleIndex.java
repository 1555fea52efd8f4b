package io.rvi.bench.bundle;

import io.rvi.bench.figure.Validity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maintains two lists of the complete bundles in one directory. Programs read {@code index.json}.
 * People read a table between two marker comments in {@code README.md}. Both lists are derived from
 * the bundles and from the superseded markers in {@code index.json}, so they can be regenerated and
 * compared.
 *
 * <p>Bundles without a readable manifest are left out, so a killed run does not make the index
 * stale.
 *
 * <p>A superseded bundle that is marked as kept in git history stays listed after its directory is
 * removed. Both lists are the same whether or not it has been restored.
 *
 * <p>In a directory with a file named {@code PUBLISHED}, the index lists the published bundles. The
 * directory may hold other bundles, which are not listed until {@link #update} is called.
 */
public final class BundleIndex {
  /** The name of the file with the machine-readable list. */
  public static final String JSON_NAME = "index.json";

  /** The name of the file with the human-readable list. */
  public static final String README_NAME = "README.md";

  private static final String BEGIN = "<!-- INDEX: begin. Written by rvi run; do not edit. -->";
  private static final String END = "<!-- INDEX: end -->";

  /** The start of a newly created README. */
  private static final String TITLE = "# Result bundles\n\n";

  private static final String HEAD = "| bundle (sealed report) | cited as |";

  /** The table header of earlier releases, whose indexes must still pass verification. */
  private static final String RELEASED_HEAD = "| bundle | cited as |";

  /** The first version that can say where git history has a bundle. */
  static final int HISTORY_VERSION = 3;

  private final Path root;

  /**
   * A listed bundle.
   *
   * @param bundle null if it is only in git history
   */
  private record Entry(IndexEntry listed, @Nullable Bundle bundle) {}

  /**
   * Creates the index object for a directory.
   *
   * @param root the directory of bundles
   */
  public BundleIndex(Path root) {
    this.root = root;
  }

  /**
   * Rewrites both lists, each atomically. The README's other text and the superseded markers are
   * kept.
   *
   * @throws BundleException if a file cannot be read or written, or a bundle's entry would come
   *     from a file that has changed
   */
  public void update() throws BundleException {
    write(entries(Successors.read(root)));
  }

  /**
   * Rewrites both lists as {@link #update} does, but adds no new bundle if the directory is marked
   * as published.
   */
  public void refresh() throws BundleException {
    write(expected(Successors.read(root)));
  }

  /**
   * Like {@link #refresh}, but a damaged index only causes a note, because it must not hide the
   * results of a finished run.
   */
  public void refreshUnlessDamaged(Consumer<String> notes) throws BundleException {
    try {
      refresh();
    } catch (BundleException e) {
      if (!e.isDamaged()) {
        throw e;
      }
      notes.accept("note: the index was not updated: " + e.getMessage());
    }
  }

  /**
   * The ids of the bundles that this directory publishes; empty if it is not marked as a directory
   * of published bundles, or has no index yet.
   *
   * @throws BundleException when the index is damaged
   */
  public Optional<Set<String>> published() throws BundleException {
    if (!ResultsLayout.isPublished(root) || !exists()) {
      return Optional.empty();
    }
    Path file = root.resolve(JSON_NAME);
    try {
      JsonNode index = Json.parse(Files.readAllBytes(file));
      return Optional.of(Set.copyOf(index.path("bundles").findValuesAsString("id")));
    } catch (IOException e) {
      throw new BundleException("cannot read " + file + ": " + e.getMessage(), e);
    } catch (IllegalArgumentException e) {
      throw BundleException.damaged(file + ": " + e.getMessage() + "; restore the original", e);
    }
  }

  /** The entries that the index must have. */
  private List<Entry> expected(Successors successors) throws BundleException {
    return expected(successors, Set.of());
  }

  /** The entries that the index must have once the bundles in {@code added} are listed too. */
  private List<Entry> expected(Successors successors, Set<String> added) throws BundleException {
    Optional<Set<String>> published = published();
    return entries(successors).stream()
        .filter(
            entry ->
                added.contains(entry.listed().id())
                    || published.map(ids -> ids.contains(entry.listed().id())).orElse(true))
        .toList();
  }

  /**
   * Marks bundles as superseded, replacing any earlier marker, and writes both lists.
   *
   * @throws IllegalArgumentException when a bundle is not in this index, the successor is INVALID,
   *     or a bundle would supersede itself; nothing is written then
   */
  public void supersede(List<Bundle> older, Bundle successor) throws BundleException {
    String successorKey = key(successor);
    if (successor.validity() == Validity.INVALID) {
      throw new IllegalArgumentException(
          "bundle " + successor.id() + " is INVALID; choose a successor that can be cited");
    }
    Successors successors = Successors.read(root);
    for (Bundle bundle : older) {
      String key = key(bundle);
      successors.put(key, successorKey);
      if (key.equals(successorKey)) {
        throw new IllegalArgumentException("bundle " + bundle.id() + " cannot supersede itself");
      }
      if (successors.isCircular(key)) {
        throw new IllegalArgumentException(
            ("bundle " + bundle.id() + " already supersedes " + successor.id())
                + ("; first run rvi index with --reinstate " + successor.id()));
      }
    }
    Set<String> named = new HashSet<>(Set.of(successor.id()));
    older.forEach(bundle -> named.add(bundle.id()));
    write(expected(successors, named));
  }

  /**
   * Removes the markers that declare these bundles superseded, and writes both lists.
   *
   * @throws IllegalArgumentException when a bundle is not in this index
   */
  public void reinstate(List<Bundle> bundles) throws BundleException {
    Successors successors = Successors.read(root);
    for (Bundle bundle : bundles) {
      successors.remove(key(bundle));
    }
    write(expected(successors));
  }

  /**
   * Records where git has these superseded bundles, so that their directories can be removed, and
   * writes both lists. A bundle that already has such a record keeps it.
   *
   * @param names the name of each bundle's run, by the bundle's id
   * @param directory this directory's path in the commit
   */
  public void keepInHistory(Map<String, String> names, String commit, String directory)
      throws BundleException {
    Successors successors = Successors.read(root);
    for (Entry entry : expected(successors)) {
      IndexEntry listed = entry.listed();
      String name = names.get(listed.id());
      if (name != null && listed.successor() != null && listed.history() == null) {
        var history = new IndexEntry.History(commit, directory + "/" + address(entry), name);
        successors.keep(listed.marked(listed.successor(), history));
      }
    }
    write(expected(successors));
  }

  /**
   * Names the successor of a bundle that is kept in git history, and says how to restore it.
   *
   * @param name the bundle's path, id, digest or name. A name means the newest such bundle.
   * @throws BundleException when the index is damaged
   */
  public Optional<String> explainRemoved(String name) throws BundleException {
    return Successors.read(root).explainRemoved(name);
  }

  private String key(Bundle bundle) throws BundleException {
    return bundle
        .manifest()
        .map(Manifest::key)
        .filter(keys(entries(new Successors()))::contains)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    (bundle.directory() + " is not a complete bundle in " + root)
                        + "; choose the directory with -o DIR"));
  }

  private void write(List<Entry> entries) throws BundleException {
    Places.requireOutsideClosedBundles(root);
    for (Entry entry : entries) {
      // Check the bundle before writing. Otherwise the index would record the seal (checksum) of an
      // edited manifest as if it were genuine.
      if (entry.bundle() != null) {
        Integrity.checkSummary(entry.bundle());
      }
    }
    byte[] json = json(entries);
    BundleSchemas.check(JSON_NAME, json);
    try {
      AtomicFile.write(root.resolve(JSON_NAME), json);
      AtomicFile.write(
          root.resolve(README_NAME),
          withTable(readme(), table(entries)).getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new BundleException("index of " + root + ": " + e.getMessage(), e);
    }
  }

  /** Whether the directory has an index. */
  public boolean exists() {
    return Files.exists(root.resolve(JSON_NAME));
  }

  /**
   * Compares the lists with the bundles.
   *
   * @return the differences, each naming its file; empty if both lists are as {@link #refresh}
   *     would write them, or if there is no index
   * @throws BundleException if a file cannot be read
   */
  public List<String> verify() throws BundleException {
    if (!exists()) {
      return List.of();
    }
    Successors successors;
    List<Entry> entries;
    try {
      successors = Successors.read(root);
      entries = expected(successors);
    } catch (BundleException e) {
      if (!e.isDamaged()) {
        throw e;
      }
      return List.of(String.valueOf(e.getMessage()));
    }
    List<String> findings = new ArrayList<>(successors.problems(keys(entries)));
    try {
      // No hash covers these two files, so their line endings do not matter.
      String stored =
          new String(Files.readAllBytes(root.resolve(JSON_NAME)), StandardCharsets.UTF_8)
              .replace("\r\n", "\n");
      String readme = readme().replace("\r\n", "\n").replace(RELEASED_HEAD, HEAD);
      if (isAsReleased(entries, stored, readme)) {
        return List.of();
      }
      if (!stored.equals(new String(json(entries), StandardCharsets.UTF_8))) {
        findings.add(JSON_NAME + ": is not the list of the bundles here; rvi index writes it anew");
      }
      if (!readme.equals(withTable(readme, table(entries)))) {
        findings.add(README_NAME + ": its table is not the list of the bundles here");
      }
    } catch (IOException e) {
      throw new BundleException("index of " + root + ": " + e.getMessage(), e);
    }
    return List.copyOf(findings);
  }

  /**
   * Whether the index is exactly as release 0.1.0 would write it: with the wording "1 reasons", and
   * without notes on cold JVMs or superseded bundles. Such an index must still pass verification.
   */
  private boolean isAsReleased(List<Entry> entries, String stored, String readme) {
    List<Entry> plain =
        entries.stream().map(one -> new Entry(one.listed().withoutNotes(), one.bundle())).toList();
    return stored.equals(new String(json(plain), StandardCharsets.UTF_8))
        && readme.equals(withTable(readme, table(plain).replace("(1 reason ", "(1 reasons ")));
  }

  private static List<String> keys(List<Entry> entries) {
    return entries.stream().map(entry -> entry.listed().key()).toList();
  }

  private List<Entry> entries(Successors successors) throws BundleException {
    List<Entry> entries = new ArrayList<>();
    for (Path directory : new BundleShelf(root).directories()) {
      try {
        Bundle bundle = Bundle.open(directory);
        Manifest manifest = bundle.manifest().orElse(null);
        if (manifest != null) {
          IndexEntry listed = IndexEntry.of(manifest, bundle.hasColdJvms());
          entries.add(new Entry(successors.mark(listed), bundle));
        }
      } catch (BundleException e) {
        if (!e.isDamaged()) {
          throw e;
        }
        // Leave a damaged bundle out of the index. Verifying that bundle reports the damage.
      }
    }
    List<String> present = keys(entries);
    for (IndexEntry kept : successors.inHistory()) {
      if (!present.contains(kept.key())) {
        entries.add(new Entry(kept, null));
      }
    }
    // Without such bundles, the order is that of the directories, whose names may not be the ids.
    if (!successors.inHistory().isEmpty()) {
      entries.sort(Comparator.comparing(entry -> entry.listed().id()));
    }
    return entries;
  }

  private static byte[] json(List<Entry> entries) {
    List<IndexEntry> listed = entries.stream().map(Entry::listed).toList();
    boolean hasHistory = listed.stream().anyMatch(entry -> entry.history() != null);
    boolean hasPreview = listed.stream().anyMatch(entry -> entry.validity() == Validity.PREVIEW);
    ObjectNode root = Json.object();
    root.put("schema", "rvi-index");
    root.put("version", hasHistory ? HISTORY_VERSION : hasPreview ? 2 : 1);
    ArrayNode nodes = root.putArray("bundles");
    listed.forEach(entry -> nodes.add(entry.json()));
    return Json.bytes(root);
  }

  private String table(List<Entry> entries) {
    StringBuilder here = new StringBuilder(HEAD + " started (UTC) | validity |\n");
    here.append("| :-- | :-- | :-- | :-- |\n");
    StringBuilder past = new StringBuilder();
    for (Entry entry : entries) {
      IndexEntry listed = entry.listed();
      if (listed.history() == null) {
        here.append(
            "| [%s](%s/report/report.md) | `%s` | %s | %s |\n"
                .formatted(
                    listed.id(),
                    address(entry),
                    listed.key(),
                    listed.started().replaceAll("\\.\\d+", ""),
                    listed.standing()));
      } else {
        past.append(
            "| `%s` | %s | `%s` |\n"
                .formatted(listed.key(), listed.standing(), listed.history().restoreCommand()));
      }
    }
    if (!past.isEmpty()) {
      here.append("\n| in git history | validity | restored by |\n| :-- | :-- | :-- |\n");
    }
    return here.append(past).toString();
  }

  /** The path of a bundle from this directory. */
  private String address(Entry entry) {
    Bundle bundle = entry.bundle();
    return (bundle == null ? "" : ResultsLayout.prefix(root, bundle.directory()))
        + entry.listed().id();
  }

  private String readme() throws IOException {
    Path file = root.resolve(README_NAME);
    return Files.exists(file) ? Files.readString(file) : TITLE;
  }

  /**
   * Puts the table between the markers. If the README has no markers, appends the markers and the
   * table.
   */
  private static String withTable(String readme, String table) {
    String section = BEGIN + "\n\n" + table + "\n" + END;
    int from = readme.indexOf(BEGIN);
    int to = readme.indexOf(END);
    if (from < 0 || to < from) {
      return readme + (readme.endsWith("\n\n") ? "" : "\n") + section + "\n";
    }
    return readme.substring(0, from) + section + readme.substring(to + END.length());
  }
}
