package io.rvi.bench.bundle;

import io.rvi.bench.figure.Validity;
import io.rvi.bench.os.Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Lists the user's bundles and the published bundles, and resolves the short names that commands
 * accept for them.
 */
public final class Catalog {
  /** The name for the user's newest bundle, or else for the newest published one. */
  public static final String LATEST = "latest";

  private static final String JMH_PLAN = "config/jmh.json";
  private static final Pattern FILE_ORIGIN = Pattern.compile("file (\\w[\\w-]*)\\.\\w+\\b.*");

  private static final Comparator<Entry> NEWEST_FIRST =
      Comparator.comparing((Entry entry) -> entry.bundle().id()).reversed();

  /**
   * Orders bundles by preference, so that a user's preview does not hide the published run of the
   * same name.
   */
  public static final Comparator<Entry> PREFERRED_FIRST =
      Comparator.comparing((Entry entry) -> !entry.isCurrent())
          .thenComparing(entry -> entry.bundle().validity() != Validity.VALID)
          .thenComparing(Entry::isPublished)
          .thenComparing(NEWEST_FIRST);

  private final Path own;
  private final @Nullable Path installed;
  private final Consumer<String> notes;
  private final Set<Path> skipped = new HashSet<>();
  private final Set<String> noted = new HashSet<>();
  private @Nullable List<Entry> entries;

  /**
   * A bundle and a summary of its run. The bundle's files have not been checked.
   *
   * @param name the run's preset, unless the preset's experiments were overridden. In that case it
   *     is the name of the file that overrode them, or {@code custom} if no file did.
   * @param experiments the run's experiments or JMH benchmarks, as a list for display
   * @param isCurrent whether the bundle is complete, and neither INVALID nor superseded
   */
  public record Entry(
      Bundle bundle, String name, String experiments, boolean isPublished, boolean isCurrent) {
    /** The name for readers. All JMH bundles share one name, so they go by their benchmarks. */
    public String title() {
      return bundle.has(JMH_PLAN) ? experiments : name;
    }
  }

  /**
   * A catalog that reads its directories once, when it first needs them.
   *
   * @param own the directory that the user's runs write to; in a checkout it also holds the
   *     published bundles
   * @param installed the directory of the bundles that came with rvi; null if it is unknown
   * @param notes receives a note for each bundle that is left out because it cannot be read, and
   *     for a name that selects an incomplete run although an earlier one finished
   */
  public Catalog(Path own, @Nullable Path installed, Consumer<String> notes) {
    this.own = own;
    this.installed = installed;
    this.notes = notes;
  }

  /**
   * Returns the directories of the user's bundles, oldest first, followed by the directories of
   * published bundles that are not among them.
   */
  public List<Path> directories() throws BundleException {
    List<Path> all = new ArrayList<>(new BundleShelf(own).directories());
    if (installed != null) {
      Set<Path> names = all.stream().map(Path::getFileName).collect(Collectors.toSet());
      for (Path directory : new BundleShelf(installed).directories()) {
        if (!names.contains(directory.getFileName()) && isPublished(directory)) {
          all.add(directory);
        }
      }
    }
    return all;
  }

  /** Describes the bundle in one of the {@link #directories}. */
  public Entry describe(Path directory) throws BundleException {
    Bundle bundle = Bundle.open(directory);
    RecordedSettings settings =
        RecordedSettings.of(
            bundle.has(RecordedSettings.PATH)
                ? Json.parse(bundle.checkingReads().read(RecordedSettings.PATH))
                : Json.object());
    Optional<String> name = name(settings);
    return new Entry(
        bundle,
        name.isPresent() ? name.get() : planName(bundle),
        bundle.has(JMH_PLAN)
            ? String.join(", ", benchmarks(bundle))
            : String.join(", ", settings.items("experiment").toList()),
        isPublished(directory),
        bundle.validity() != Validity.INVALID && bundle.supersededBy().isEmpty());
  }

  /**
   * Returns the name of a bundle's plan. A command that selects no experiments uses its own name as
   * the plan's name.
   */
  private static String planName(Bundle bundle) throws BundleException {
    return bundle.has(RunFiles.PLAN)
        ? Json.parse(bundle.checkingReads().read(RunFiles.PLAN)).path("name").asString("custom")
        : "custom";
  }

  private static Optional<String> name(RecordedSettings settings) {
    return settings
        .value("experiment")
        .map(
            chosen -> {
              if (!chosen.isUsers()) {
                return settings.text("preset").orElse("custom");
              }
              Matcher file = FILE_ORIGIN.matcher(chosen.origin());
              return file.matches() ? file.group(1) : "custom";
            });
  }

  private boolean isPublished(Path directory) throws BundleException {
    Path root = ResultsLayout.rootOf(directory);
    return new BundleIndex(root)
        .published()
        .map(ids -> ids.contains(String.valueOf(directory.getFileName())))
        .orElse(root.equals(installed));
  }

  /**
   * Returns the current bundles, with the VALID bundles before the others. Within each of these two
   * groups, the user's bundles come before the published ones, and then newer bundles come before
   * older ones.
   */
  public List<Entry> current() throws BundleException {
    return entries().stream().filter(Entry::isCurrent).toList();
  }

  /** Returns the superseded bundles that are not INVALID, in the order of {@link #current}. */
  public List<Entry> superseded() throws BundleException {
    return entries().stream()
        .filter(entry -> !entry.isCurrent() && entry.bundle().validity() != Validity.INVALID)
        .toList();
  }

  private List<Entry> entries() throws BundleException {
    if (entries == null) {
      entries = read(directories());
    }
    return entries;
  }

  private List<Entry> read(List<Path> directories) {
    List<Entry> read = new ArrayList<>();
    for (Path directory : directories) {
      try {
        read.add(describe(directory));
      } catch (BundleException e) {
        if (skipped.add(directory)) {
          notes.accept("note: skipped " + directory.getFileName() + ": " + e.getMessage());
        }
      }
    }
    return read.stream().sorted(PREFERRED_FIRST).toList();
  }

  /**
   * Finds a bundle as {@link BundleShelf#find} does, but also searches the published bundles, and
   * also accepts a short name, a JMH benchmark's name or {@link #LATEST}. If several bundles have
   * the same short name, returns the preferred one.
   *
   * @param standIns receives a warning if a published bundle stands in for a run of the user's
   */
  public Bundle find(String name, Consumer<String> standIns)
      throws BundleException, NoSuchBundleException {
    try {
      return new BundleShelf(own).find(name);
    } catch (NoSuchBundleException e) {
      // If the name is a directory that contains bundles, do not mistake it for a preset of the
      // same name.
      if (!new BundleShelf(Path.of(name)).directories().isEmpty()) {
        throw e;
      }
      Optional<Entry> found =
          name.equals(LATEST) ? newest(entries(), "run", standIns) : named(name);
      if (found.isEmpty()) {
        found = newest(runsOf(name), "run of " + name, standIns);
      }
      if (found.isEmpty()) {
        throw new NoSuchBundleException(explainRemoved(name).orElse(e.getMessage() + knownNames()));
      }
      return found.get().bundle();
    }
  }

  /** Like {@link BundleIndex#explainRemoved}, for the user's bundles and the published ones. */
  public Optional<String> explainRemoved(String name) throws BundleException {
    Optional<String> removed = new BundleIndex(own).explainRemoved(name);
    return removed.isEmpty() && installed != null
        ? new BundleIndex(installed).explainRemoved(name)
        : removed;
  }

  /** Like {@link #explainRemoved}, but empty if the name also selects a bundle that is here. */
  public Optional<String> explainMissing(String name) throws BundleException {
    Optional<String> removed = explainRemoved(name);
    return removed.isPresent() && named(name).isEmpty() && runsOf(name).isEmpty()
        ? removed
        : Optional.empty();
  }

  /** Returns the user's newest bundle among these, or else the newest current published one. */
  private Optional<Entry> newest(List<Entry> among, String wanted, Consumer<String> standIns) {
    Optional<Entry> newest =
        among.stream()
            .filter(one -> !one.isPublished() || one.isCurrent())
            .min(Comparator.comparing(Entry::isPublished).thenComparing(NEWEST_FIRST));
    if (newest.isPresent() && newest.get().isPublished()) {
      standIns.accept(
          "This is the published bundle %s, not yours: you have no %s."
              .formatted(newest.get().bundle().id(), wanted));
    }
    if (newest.isPresent() && !newest.get().bundle().isComplete()) {
      noteLastFinished(among, wanted);
    }
    return newest;
  }

  /**
   * Names the run that the user probably wants after interrupting one. It is not selected instead,
   * because a script would then quote an earlier run as the one that it has just started.
   */
  private void noteLastFinished(List<Entry> among, String wanted) {
    among.stream()
        .filter(one -> !one.isPublished() && one.bundle().isComplete())
        .min(NEWEST_FIRST)
        .map(
            last ->
                "note: your newest %s is incomplete; the last one that finished is %s"
                    .formatted(wanted, last.bundle().id()))
        .filter(noted::add)
        .ifPresent(notes);
  }

  /** Returns the bundles in which JMH ran the benchmark whose class has this simple name. */
  private List<Entry> runsOf(String benchmark) throws BundleException {
    List<Entry> runs = new ArrayList<>();
    for (Entry entry : entries()) {
      if (entry.bundle().has(JMH_PLAN) && benchmarks(entry.bundle()).contains(benchmark)) {
        runs.add(entry);
      }
    }
    return runs;
  }

  private static List<String> benchmarks(Bundle bundle) throws BundleException {
    return Json.parse(bundle.checkingReads().read(JMH_PLAN))
        .findValuesAsString("benchmark")
        .stream()
        .map(method -> method.replaceFirst(".*\\.(\\w+)\\.\\w+$", "$1"))
        .distinct()
        .toList();
  }

  private Optional<Entry> named(String name) throws BundleException {
    Stream<Entry> all =
        read(directories().stream().filter(one -> mayBeNamed(one, name)).toList()).stream();
    if (name.matches("rvi:.+")) {
      String hex = name.substring("rvi:".length());
      List<Entry> matches =
          all.filter(entry -> entry.bundle().digest().orElse("").startsWith(hex)).toList();
      return matches.size() == 1 ? Optional.of(matches.get(0)) : Optional.empty();
    }
    return all.filter(entry -> entry.name().equals(name) || entry.bundle().id().equals(name))
        .findFirst();
  }

  /**
   * Returns false if a bundle's settings are intact and show that it cannot have this name. This
   * check is much faster than {@link #describe}.
   */
  private static boolean mayBeNamed(Path directory, String name) {
    try {
      String manifest = Files.readString(directory.resolve("manifest.json"));
      JsonNode settings = Json.parse(Files.readString(directory.resolve(RecordedSettings.PATH)));
      boolean mayBeIdOrDigest = manifest.contains('"' + name.replaceFirst("^rvi:", ""));
      return mayBeIdOrDigest
          || name(RecordedSettings.of(settings)).map(name::equals).orElse(true)
          || !manifest.contains(Digests.sha256(directory.resolve(RecordedSettings.PATH)));
    } catch (IOException | IllegalArgumentException e) {
      return true; // describe() reports the error.
    }
  }

  private String knownNames() throws BundleException {
    List<String> names = current().stream().map(Entry::title).distinct().sorted().toList();
    return names.isEmpty() ? "" : "; known names: " + String.join(", ", names) + ", " + LATEST;
  }
}
