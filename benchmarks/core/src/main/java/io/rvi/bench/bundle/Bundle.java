package io.rvi.bench.bundle;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.os.Digests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads an existing bundle, which may be incomplete. */
public final class Bundle {
  private final Path directory;

  /** The manifest, or null if the bundle is incomplete. */
  private final @Nullable Manifest manifest;

  /** Caches parsed files. A bundle is assumed not to change while it is open. */
  private final Map<Key, Object> parsed = new ConcurrentHashMap<>();

  private record Key(String path, Class<?> type) {}

  private record Figures(List<CitedFigure> all) {}

  private final boolean checksReads;
  private final Set<String> checked = ConcurrentHashMap.newKeySet();

  private Bundle(Path directory, @Nullable Manifest manifest) {
    this(directory, manifest, false);
  }

  private Bundle(Path directory, @Nullable Manifest manifest, boolean checksReads) {
    this.directory = directory;
    this.manifest = manifest;
    this.checksReads = checksReads;
  }

  /**
   * Opens the bundle in a directory. Only the manifest is read; {@link #verify} reads the rest.
   *
   * @throws BundleException if the directory is not a bundle, or its manifest is damaged or has an
   *     unsupported version
   */
  public static Bundle open(Path directory) throws BundleException {
    boolean marked = Files.exists(directory.resolve(BundleLayout.INCOMPLETE));
    Path file = directory.resolve(BundleLayout.MANIFEST);
    if (marked) {
      return new Bundle(directory, null);
    }
    if (!Files.isRegularFile(file)) {
      if (BundleLayout.isBundleName(directory)) {
        return new Bundle(directory, null);
      }
      throw new BundleException(
          directory + " is no bundle: it has no " + BundleLayout.MANIFEST, null);
    }
    try {
      return new Bundle(directory, Manifest.parse(Files.readString(file)));
    } catch (IOException | IllegalArgumentException e) {
      throw BundleException.damaged(
          "bundle " + directory + ": " + BundleLayout.MANIFEST + ": " + e.getMessage(), e);
    }
  }

  /** A view of this bundle that refuses to read a file that does not match the manifest. */
  public Bundle checkingReads() {
    return checksReads ? this : new Bundle(directory, manifest, true);
  }

  /**
   * Checks a file against the manifest. Call this before reading the file by any means other than
   * {@link #read}. It does nothing unless the bundle is complete and came from {@link
   * #checkingReads}.
   *
   * @param path relative to the bundle, with slashes
   * @throws BundleException when the file was changed, removed or added
   */
  public void checkBeforeReading(String path) throws BundleException {
    if (!checksReads || manifest == null || checked.contains(path)) {
      return;
    }
    Optional<String> actual;
    try {
      actual = has(path) ? Optional.of(Digests.sha256(directory.resolve(path))) : Optional.empty();
    } catch (IOException e) {
      throw new BundleException("bundle " + directory + ": cannot read " + path, e);
    }
    // The full check lists every file in the bundle, so run it only to explain a mismatch.
    if (!actual.equals(sha256(path))) {
      Integrity.check(this, path::equals);
    }
    checked.add(path);
  }

  /** The manifest; empty for an incomplete bundle. */
  Optional<Manifest> manifest() {
    return Optional.ofNullable(manifest);
  }

  /** The bundle's directory. */
  public Path directory() {
    return directory;
  }

  /** Whether the run finished and wrote the manifest. */
  public boolean isComplete() {
    return manifest != null;
  }

  /**
   * Returns a sentence that says why the bundle is incomplete, or an empty string if it is
   * complete.
   */
  public String incompleteness() throws BundleException {
    if (isComplete()) {
      return "";
    }
    return has(BundleLayout.INCOMPLETE)
        ? read(BundleLayout.INCOMPLETE).strip()
        : "it has no " + BundleLayout.MANIFEST + "; its figures must not be used.";
  }

  /** The bundle's id. */
  public String id() {
    return manifest == null ? directory.toAbsolutePath().getFileName().toString() : manifest.id();
  }

  /** The bundle's validity; INVALID for an incomplete bundle. */
  public Validity validity() {
    return manifest == null ? Validity.INVALID : manifest.validity();
  }

  /** Why the bundle is not VALID. */
  public List<String> reasons() throws BundleException {
    return manifest == null ? List.of(incompleteness()) : manifest.reasons();
  }

  /** The conditions that apply to all of the bundle's figures; empty if none were recorded. */
  public List<String> conditions() {
    return manifest == null ? List.of() : manifest.conditions();
  }

  /**
   * Returns the key ({@code rvi:<hex>}) of the bundle that supersedes this one, according to the
   * index in this bundle's parent directory.
   *
   * @throws BundleException if that index cannot be read
   */
  public Optional<String> supersededBy() throws BundleException {
    return manifest == null ? Optional.empty() : Successors.find(directory, manifest.key());
  }

  /**
   * Whether the run's JVMs were cold. They count as cold if JMH warmed them too briefly, or if the
   * nodes ran without the C2 compiler, which no warm-up can compensate for. Reports use the same
   * rule. Returns false if the settings are missing or damaged; {@link #verify} reports that
   * problem.
   */
  public boolean hasColdJvms() throws BundleException {
    try {
      return RecordedSettings.of(Json.parse(read(RecordedSettings.PATH))).lacksC2()
          || (has(RunFiles.JMH_PLAN)
              && Json.parse(read(RunFiles.JMH_PLAN)).path("coldJvms").asBoolean(false));
    } catch (BundleException e) {
      if (!e.isDamaged()) {
        throw e;
      }
      return false;
    }
  }

  /** The bundle digest, absent in an incomplete bundle. */
  public Optional<String> digest() {
    return Optional.ofNullable(manifest).map(Manifest::digest);
  }

  /** The run's start time in ISO 8601 (UTC), or empty if the bundle is incomplete. */
  public Optional<String> started() {
    return Optional.ofNullable(manifest).map(Manifest::started);
  }

  /**
   * Whether the bundle contains a file.
   *
   * @param path relative to the bundle, with slashes
   */
  public boolean has(String path) {
    return Files.isRegularFile(directory.resolve(path));
  }

  /**
   * Reads a file as text.
   *
   * @param path relative to the bundle, with slashes
   * @throws BundleException if the file is missing or violates the schema for its path
   */
  public String read(String path) throws BundleException {
    String text = text(path);
    if (BundleSchemas.knows(path)) {
      tree(path, text);
    }
    return text;
  }

  /**
   * Reads a JSON file as an immutable value. The file is checked as by {@link #read(String)} and
   * converted only once for each type.
   *
   * @throws BundleException also when the converter throws an {@link IllegalArgumentException}
   */
  public <T> T read(String path, Class<T> type, Function<JsonNode, T> converter)
      throws BundleException {
    Key key = new Key(path, type);
    Object value = parsed.get(key);
    if (value == null) {
      try {
        value = converter.apply(tree(path, text(path)));
      } catch (IllegalArgumentException e) {
        throw damaged(path, e);
      }
      parsed.put(key, value);
    }
    return type.cast(value);
  }

  private String text(String path) throws BundleException {
    checkBeforeReading(path);
    try {
      return new String(Files.readAllBytes(directory.resolve(path)), StandardCharsets.UTF_8);
    } catch (NoSuchFileException e) {
      throw BundleException.damaged("bundle " + directory + ": " + path + ": missing", e);
    } catch (IOException e) {
      throw new BundleException("bundle " + directory + ": cannot read " + path, e);
    }
  }

  private JsonNode tree(String path, String text) throws BundleException {
    try {
      JsonNode tree = Json.parse(text);
      BundleSchemas.check(
          path, tree, manifest == null ? BundleLayout.SCHEMA_VERSION : manifest.version());
      return tree;
    } catch (IllegalArgumentException e) {
      throw damaged(path, e);
    }
  }

  private BundleException damaged(String path, IllegalArgumentException e) {
    return BundleException.damaged("bundle " + directory + ": " + path + ": " + e.getMessage(), e);
  }

  /**
   * The sorted paths that start with a prefix. They come from the manifest, or from the directory
   * if the bundle is incomplete.
   *
   * @param prefix such as {@code raw/isr-n3-none-1024/}; empty for all
   * @throws BundleException if the directory of an incomplete bundle cannot be listed
   */
  public List<String> files(String prefix) throws BundleException {
    try {
      List<String> all =
          manifest == null
              ? BundleFile.list(directory)
              : manifest.files().stream().map(BundleFile::path).toList();
      return all.stream().filter(path -> path.startsWith(prefix)).toList();
    } catch (IOException e) {
      throw new BundleException("bundle " + directory + ": " + e.getMessage(), e);
    }
  }

  /**
   * A file's SHA-256 according to the manifest; empty if the file is not listed or there is no
   * manifest.
   *
   * @param path relative to the bundle, with slashes
   */
  public Optional<String> sha256(String path) {
    return manifest().stream()
        .flatMap(own -> own.files().stream())
        .filter(file -> file.path().equals(path))
        .map(BundleFile::sha256)
        .findFirst();
  }

  /**
   * All figures in their stored order; empty if the run ended before it wrote them.
   *
   * @throws BundleException if a file of figures is damaged
   */
  public List<CitedFigure> figures() throws BundleException {
    List<CitedFigure> figures = new ArrayList<>();
    for (String path : FigureFiles.JSON_PATHS) {
      figures.addAll(figures(path));
    }
    return List.copyOf(figures);
  }

  /**
   * The figures of one file; empty where the bundle has no such file.
   *
   * @param path one of {@link FigureFiles#JSON_PATHS}
   * @throws BundleException when the file is damaged
   */
  public List<CitedFigure> figures(String path) throws BundleException {
    return has(path)
        ? read(path, Figures.class, tree -> new Figures(FigureFiles.of(tree))).all()
        : List.of();
  }

  /**
   * Checks the bundle's integrity: the manifest's own checksum and canonical form, each file's
   * length and digest, missing and added files, and the bundle digest.
   *
   * @return the problems, each naming its file; empty if the bundle is intact
   * @throws BundleException if a file cannot be read
   */
  public List<String> verify() throws BundleException {
    return verify(path -> true);
  }

  /**
   * Checks integrity as {@link #verify()} does, but only for the manifest and selected files.
   *
   * @param paths selects the files to check by their paths, which are relative to the bundle and
   *     use slashes
   */
  public List<String> verify(Predicate<String> paths) throws BundleException {
    if (manifest == null) {
      return List.of("incomplete: " + incompleteness());
    }
    try {
      return ManifestCheck.findings(directory, manifest, paths);
    } catch (IOException e) {
      throw new BundleException("bundle " + directory + ": " + e.getMessage(), e);
    }
  }

  /** Files such as {@code .DS_Store} that a file manager added. {@link #verify} ignores them. */
  public List<String> desktopFiles() throws BundleException {
    try {
      return BundleFile.list(directory).stream()
          .filter(path -> BundleLayout.isDesktopFile(path) && sha256(path).isEmpty())
          .toList();
    } catch (IOException e) {
      throw new BundleException("bundle " + directory + ": " + e.getMessage(), e);
    }
  }
}
