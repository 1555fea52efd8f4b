package io.rvi.bench.bundle;

import static io.rvi.bench.bundle.WriteFailures.wrap;

import io.rvi.bench.figure.Validity;
import io.rvi.bench.os.Digests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes one bundle. The directory gets the marker file {@code INCOMPLETE} as soon as it is
 * created. {@link #close(Validity, List)} lists every file in the manifest and removes the marker
 * last. If the process dies in between, {@link Bundle} opens the directory as an incomplete bundle.
 *
 * <p>The plan is written first, then the configuration, environment and raw files. {@link #seal}
 * then fixes the bundle digest, and with it the result ids. The derived data and the report follow,
 * and finally the bundle is closed.
 *
 * <p>Every text file of a new bundle passes through {@link LocalPaths}. A reopened bundle's files
 * do not, because they must still follow from its raw files.
 *
 * <p>The class is not thread-safe, with two exceptions: several threads may write the files of
 * {@link #raw}, and a shutdown hook may call {@link #abandon} at any time.
 */
public final class BundleWriter {
  /** The free disk space that is required to start a bundle. */
  public static final long FREE_BYTES_MIN = 64L << 20;

  private static final DateTimeFormatter ID_TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /**
   * The maximum number of runs of one plan that can start within the same second and still get
   * distinct names.
   */
  private static final int TWINS_MAX = 99;

  private final Path directory;
  private final Instant started;

  /** The bundle digest. It is null until the bundle is sealed, and never changes afterwards. */
  private @Nullable String digest;

  private List<String> conditions = List.of();

  /** The bundle as it was before being reopened, or null for a new bundle. */
  private @Nullable Bundle previous;

  private boolean closed;

  /** Whether the bundle was abandoned, in which case it keeps its marker file. Never reset. */
  private boolean abandoned;

  private BundleWriter(Path directory, Instant started) {
    this.directory = directory;
    this.started = started;
  }

  /**
   * Creates the directory {@code <UTC start>-<8 hex of the plan's digest>} with the marker file and
   * the plan.
   *
   * @param parent the results directory, which is created if necessary
   * @param started when the run began
   * @param plan the plan as JSON
   * @throws BundleException if the directory is not writable or has too little free space
   */
  public static BundleWriter create(Path parent, Instant started, byte[] plan)
      throws BundleException {
    BundleSchemas.check(BundleLayout.PLAN, plan);
    byte[] shared = LocalPaths.redact(Path.of(BundleLayout.PLAN), plan);
    try {
      checkPlace(parent);
      Directories.create(parent);
      Path directory =
          claim(parent, ID_TIME.format(started) + "-" + Digests.sha256(shared).substring(0, 8));
      AtomicFile.write(directory.resolve(BundleLayout.INCOMPLETE), mark("the run did not end"));
      AtomicFile.write(directory.resolve(BundleLayout.PLAN), shared);
      return new BundleWriter(directory, started);
    } catch (IOException e) {
      throw wrap("output directory " + parent, e);
    }
  }

  /**
   * Reopens a finished bundle to replace its derived data and report. The old report is deleted,
   * and the bundle is marked incomplete until {@link #close(Validity, List)}.
   *
   * @param bundle a complete bundle; its configuration, environment and raw files do not change
   * @throws BundleException if it cannot be written
   */
  public static BundleWriter reopen(Bundle bundle) throws BundleException {
    Path directory = bundle.directory();
    // Check the free space first, because running out halfway would leave a finished bundle
    // incomplete.
    checkRoom(directory);
    Instant started = Instant.parse(bundle.started().orElseThrow());
    List<String> report = bundle.files(BundleDirectory.REPORT.directory() + "/");
    BundleWriter writer = new BundleWriter(directory, started);
    writer.previous = bundle;
    writer.digest = bundle.digest().orElseThrow();
    writer.conditions = bundle.conditions();
    try {
      AtomicFile.write(
          directory.resolve(BundleLayout.INCOMPLETE), mark("its report was being made again"));
      Directories.sync(directory);
      for (String path : report) {
        Files.delete(directory.resolve(path));
      }
    } catch (IOException e) {
      throw wrap("bundle " + directory, e);
    }
    return writer;
  }

  /** Resumes writing the bundle of an unfinished run that began at {@code started}. */
  public static BundleWriter resume(Path directory, Instant started) throws BundleException {
    if (Bundle.open(directory).isComplete()) {
      throw new BundleException("bundle " + directory + " is complete", null);
    }
    BundleWriter writer = new BundleWriter(directory, started);
    writer.write(directory.resolve(BundleLayout.INCOMPLETE), mark("the run did not end"));
    return writer;
  }

  /**
   * Checks that bundles can be created in a directory, without creating anything.
   *
   * @param parent the results directory, which may not exist yet
   * @throws BundleException if the directory is inside a closed bundle, is not writable or has too
   *     little free space
   */
  public static void checkPlace(Path parent) throws BundleException {
    Places.requireOutsideClosedBundles(parent);
    checkRoom(parent);
  }

  private static void checkRoom(Path parent) throws BundleException {
    try {
      Path place = nearestExisting(parent);
      if (!Files.isDirectory(place)) {
        throw new FileAlreadyExistsException(place.toString());
      }
      if (!Files.isWritable(place)) {
        throw new AccessDeniedException(place.toString());
      }
      long free = Files.getFileStore(place).getUsableSpace();
      if (free < FREE_BYTES_MIN) {
        throw new BundleException(
            "output directory "
                + parent
                + ": "
                + (free >> 20)
                + " MiB free, "
                + (FREE_BYTES_MIN >> 20)
                + " MiB needed; free some or choose another with -o",
            null);
      }
    } catch (IOException e) {
      throw wrap("output directory " + parent, e);
    }
  }

  /** The path itself if it exists, otherwise its nearest existing ancestor. */
  public static Path nearestExisting(Path path) {
    Path place = path.toAbsolutePath().normalize();
    while (!Files.exists(place)) {
      Path above = place.getParent();
      if (above == null) {
        return place;
      }
      place = above;
    }
    return place;
  }

  private static Path claim(Path parent, String id) throws IOException {
    for (int twin = 1; twin <= TWINS_MAX; twin++) {
      Path directory = parent.resolve(twin == 1 ? id : id + "-" + twin);
      if (isClaimed(directory)) {
        return directory;
      }
    }
    throw new IOException("more than " + TWINS_MAX + " bundles named " + id);
  }

  /**
   * Creates the directory. Returns false if another run of the same plan took the name in the same
   * second.
   */
  private static boolean isClaimed(Path directory) throws IOException {
    try {
      Files.createDirectory(directory);
      return true;
    } catch (FileAlreadyExistsException e) {
      return false;
    }
  }

  private static byte[] mark(String reason) {
    return ("This bundle is incomplete: " + reason + ". Its figures must not be used.\n")
        .getBytes(StandardCharsets.UTF_8);
  }

  /** The bundle's id: the name that its directory was created with. */
  public String id() {
    return previous == null ? directory.getFileName().toString() : previous.id();
  }

  /** The run's start time in ISO 8601 (UTC). */
  public String started() {
    return started.toString();
  }

  /** The bundle's directory. */
  public Path directory() {
    return directory;
  }

  /**
   * Adds a file atomically.
   *
   * @param path relative to the section, with slashes
   * @throws BundleException if it cannot be written
   * @throws IllegalArgumentException if it violates the schema for its path
   */
  public void add(BundleDirectory section, String path, byte[] bytes) throws BundleException {
    refuseAfterSeal(section);
    String whole = section.directory() + "/" + path;
    BundleSchemas.check(whole, bytes);
    write(place(whole), bytes);
  }

  /**
   * Adds a text file, as {@link #add(BundleDirectory, String, byte[])} does.
   *
   * @param path relative to the section, with slashes
   * @param text its content, written as UTF-8
   * @throws BundleException when it cannot be written
   */
  public void add(BundleDirectory section, String path, String text) throws BundleException {
    add(section, path, text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Adds a top-level file, such as README.md.
   *
   * @param text its content, written as UTF-8
   * @throws BundleException if it cannot be written
   */
  public void addTop(String name, String text) throws BundleException {
    refuseAfterClose();
    write(place(name), text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns the path for a raw file that the caller writes, such as a histogram log, and creates
   * its directory. The file must be complete before {@link #seal}.
   *
   * @param path relative to {@code raw/}, with slashes: {@code <cell>/f<NN>/<file>}
   * @throws BundleException if the directory cannot be created
   */
  public Path raw(String path) throws BundleException {
    refuseAfterSeal(BundleDirectory.RAW);
    return place(BundleDirectory.RAW.directory() + "/" + path);
  }

  /**
   * Computes the bundle digest. The configuration, environment and raw files must not change
   * afterwards.
   *
   * @return the bundle digest, whose first digits are in every result id
   * @throws BundleException if a file cannot be read
   */
  public String seal() throws BundleException {
    refuseAfterSeal(BundleDirectory.RAW);
    redactRawFiles();
    String sealed = BundleFile.digest(scan());
    digest = sealed;
    return sealed;
  }

  private void redactRawFiles() throws BundleException {
    Path raw = directory.resolve(BundleDirectory.RAW.directory());
    try (Stream<Path> files = Files.isDirectory(raw) ? Files.walk(raw) : Stream.empty()) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        LocalPaths.redactFile(file);
      }
    } catch (UncheckedIOException e) {
      throw wrap("bundle " + directory, Objects.requireNonNull(e.getCause()));
    } catch (IOException e) {
      throw wrap("bundle " + directory, e);
    }
  }

  /**
   * Records the conditions that apply to all figures. Citations include these conditions.
   *
   * @param given phrases, such as {@code all nodes on one host}
   */
  public synchronized void measuredUnder(List<String> given) {
    refuseAfterClose();
    conditions = List.copyOf(given);
  }

  /**
   * Writes the manifest and removes the marker file. Seals the bundle first if necessary.
   *
   * @param reasons why the bundle is not VALID; must be empty if and only if it is VALID
   * @throws BundleException if the manifest cannot be written, a sealed file has changed or the
   *     bundle was abandoned; the bundle then stays incomplete
   */
  public synchronized void close(Validity validity, List<String> reasons) throws BundleException {
    refuseAfterClose();
    if (reasons.isEmpty() != (validity == Validity.VALID)) {
      throw new IllegalArgumentException(validity + " with reasons " + reasons);
    }
    if (abandoned) {
      throw new BundleException("bundle " + directory + " was abandoned", null);
    }
    String sealed = digest == null ? seal() : digest;
    List<BundleFile> files = scan();
    if (!BundleFile.digest(files).equals(sealed)) {
      throw new BundleException(
          "bundle " + directory + ": a sealed file has changed; the bundle stays incomplete", null);
    }
    Manifest manifest =
        new Manifest(
            validity == Validity.PREVIEW
                ? BundleLayout.PREVIEW_MANIFEST_VERSION
                : BundleLayout.SCHEMA_VERSION,
            id(),
            started(),
            validity,
            redacted(reasons),
            redacted(conditions),
            sealed,
            files);
    BundleSchemas.check(BundleLayout.MANIFEST, manifest.bytes());
    write(directory.resolve(BundleLayout.MANIFEST), manifest.bytes());
    try {
      // A power loss must neither keep the mark's removal without the files, nor bring the mark
      // back after the run has deleted its resume journal.
      Directories.syncAbove(directory, files.stream().map(BundleFile::path).toList());
      Files.delete(directory.resolve(BundleLayout.INCOMPLETE));
      Directories.sync(directory);
    } catch (IOException e) {
      throw wrap("bundle " + directory, e);
    }
    closed = true;
  }

  /**
   * Leaves the bundle incomplete and writes the reason to the marker file. A later {@link #close}
   * fails. Does nothing if the bundle is already closed.
   *
   * @param reason a phrase, such as "interrupted by the user"
   * @throws BundleException if the reason cannot be written; the original marker file remains
   */
  public synchronized void abandon(String reason) throws BundleException {
    if (!closed) {
      abandoned = true;
      write(directory.resolve(BundleLayout.INCOMPLETE), mark(reason));
      if (previous == null) {
        redactRawFiles();
      }
    }
  }

  private List<BundleFile> scan() throws BundleException {
    try {
      return BundleFile.scan(directory, previous == null ? List.of() : previous.files(""));
    } catch (IOException e) {
      throw wrap("bundle " + directory, e);
    }
  }

  private Path place(String path) throws BundleException {
    Path relative = Path.of(path).normalize();
    Path file = directory.resolve(relative);
    if (relative.isAbsolute() || relative.startsWith("..") || file.equals(directory)) {
      throw new IllegalArgumentException("path leaves the bundle: " + path);
    }
    try {
      Files.createDirectories(file.getParent());
    } catch (IOException e) {
      throw wrap("bundle " + directory, e);
    }
    return file;
  }

  private List<String> redacted(List<String> texts) {
    return previous == null ? texts.stream().map(LocalPaths::redact).toList() : texts;
  }

  private void write(Path file, byte[] bytes) throws BundleException {
    try {
      AtomicFile.write(file, previous == null ? LocalPaths.redact(file, bytes) : bytes);
    } catch (IOException e) {
      throw wrap("bundle " + directory, e);
    }
  }

  private void refuseAfterSeal(BundleDirectory section) {
    refuseAfterClose();
    if (section.isInput() && digest != null) {
      throw new IllegalStateException("bundle " + id() + " is sealed: " + section);
    }
  }

  private void refuseAfterClose() {
    if (closed) {
      throw new IllegalStateException("bundle " + id() + " is closed");
    }
  }
}
