package io.rvi.bench.run;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Directories;
import io.rvi.bench.bundle.Interruptions;
import io.rvi.bench.bundle.Interruptions.Interruption;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.remote.Fleet;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the progress of a run. The journal is kept beside the bundle until every trial has run
 * and the bundle is closed. A trial counts as finished once its journal entry is durable. The
 * trial's files are made durable before that entry is written.
 */
public final class ResumeJournal implements AutoCloseable {
  /**
   * The version of the journal's format. For each local path in the run's configuration, version 2
   * adds a hash of the location that the path resolves to.
   */
  private static final int VERSION = 2;

  private final JournalFile file;
  private final Start start;
  private final KeptFiles kept = new KeptFiles();
  private final List<Findings> finished = new ArrayList<>();
  private final List<Interruption> interruptions = new ArrayList<>();
  private Path bundle;
  private String lastProgress = "";

  /** The first line of the journal. */
  record Start(int version, String started, RunIdentity identity) {}

  /**
   * Any line of the journal after the first. It records a trial's findings, an interruption, or
   * only the files written before the first trial.
   */
  record Entry(
      String time,
      Map<String, String> files,
      @Nullable Findings trial,
      @Nullable Interruption interruption) {
    static Entry ofFiles(Map<String, String> files) {
      return new Entry(Instant.now().toString(), files, null, null);
    }

    static Entry ofTrial(Map<String, String> files, Findings trial) {
      return new Entry(Instant.now().toString(), files, trial, null);
    }

    static Entry ofInterruption(Interruption interruption) {
      return new Entry(Instant.now().toString(), Map.of(), null, interruption);
    }
  }

  private ResumeJournal(Path bundle, JournalFile file, Start start) {
    this.bundle = bundle;
    this.file = file;
    this.start = start;
  }

  /** Returns the path of a bundle's journal, whether or not the journal exists. */
  public static Path path(Path bundle) {
    return bundle.resolveSibling("resume-" + bundle.getFileName() + ".jsonl");
  }

  private static Path input(Path bundle) {
    return bundle.resolveSibling("resume-" + bundle.getFileName() + ".yaml");
  }

  /** Returns the path of the run's configuration file, whether or not the run had one. */
  public Path input() {
    return Files.exists(input(bundle))
        ? input(bundle)
        : bundle.resolve(BundleDirectory.CONFIG.directory()).resolve(StoredSettings.INPUT);
  }

  /**
   * Keeps the configuration file beside the journal, because the bundle's copy lacks its paths and
   * hosts. Only the owner may read it.
   */
  public void keepInput(byte[] content) throws IOException {
    // A temporary file is created with those permissions.
    Path draft = Files.createTempFile(bundle.resolve("..").normalize(), "resume-", ".tmp");
    Files.write(draft, content, StandardOpenOption.SYNC);
    Files.move(draft, input(bundle));
    Directories.syncParent(input(bundle));
  }

  private static JournalFile lock(Path bundle) throws IOException {
    return JournalFile.lock(path(bundle))
        .orElseThrow(
            () ->
                new BundleException(
                    "cannot resume "
                        + bundle
                        + ": its run is still going; wait for it, or stop it first",
                    null));
  }

  /**
   * Starts the journal of a new bundle. The bundle must already contain its plan, configuration and
   * environment.
   */
  public static ResumeJournal create(BundleWriter writer, RunIdentity identity) throws IOException {
    Path bundle = writer.directory();
    ResumeJournal journal =
        new ResumeJournal(bundle, lock(bundle), new Start(VERSION, writer.started(), identity));
    try {
      // The bundle is in the same directory, so this makes both names durable.
      Directories.syncParent(path(bundle));
      journal.file.append(journal.start);
      journal.append(Entry.ofFiles(journal.kept.keepNew(bundle)));
      return journal;
    } catch (IOException | RuntimeException e) {
      journal.delete();
      throw e;
    }
  }

  /** Opens the journal of an interrupted run. It changes nothing in the bundle. */
  public static ResumeJournal open(Path directory) throws IOException, NoSuchBundleException {
    Path bundle = directory.toRealPath();
    Bundle opened = Bundle.open(bundle);
    if (!Files.isRegularFile(path(bundle))) {
      throw new NoSuchBundleException("cannot resume " + directory + ": " + whyNoJournal(opened));
    }
    JournalFile file = lock(bundle);
    try {
      return read(bundle, file);
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  private static String whyNoJournal(Bundle bundle) {
    if (bundle.has("config/jmh.json")) {
      return "JMH commands cannot be resumed; run the rvi jmh command again";
    }
    return bundle.isComplete()
        ? "its run has ended; see it with rvi show"
        : "it has no "
            + path(bundle.directory()).getFileName()
            + " beside it; put that back, or start a new run";
  }

  private static ResumeJournal read(Path bundle, JournalFile file) throws IOException {
    List<String> lines = file.read();
    try {
      if (lines.size() < 2) {
        throw new IllegalArgumentException("it ends before the first trial");
      }
      int version = Json.parse(lines.get(0)).path("version").asInt(0);
      if (version < 1 || version > VERSION) {
        throw new IllegalArgumentException("another version of rvi wrote it");
      }
      ResumeJournal journal =
          new ResumeJournal(bundle, file, RunFiles.read(lines.get(0), Start.class));
      lines.stream().skip(1).forEach(line -> journal.apply(RunFiles.read(line, Entry.class)));
      return journal;
    } catch (IllegalArgumentException e) {
      throw BundleException.damaged(
          "cannot resume from " + path(bundle) + " (" + e.getMessage() + "); start a new run", e);
    }
  }

  private void apply(Entry entry) {
    if (entry.files() == null || entry.time() == null) {
      throw new IllegalArgumentException("an entry has no time or files");
    }
    lastProgress = entry.time();
    kept.addAll(entry.files());
    Optional.ofNullable(entry.trial()).ifPresent(finished::add);
    Optional.ofNullable(entry.interruption()).ifPresent(interruptions::add);
  }

  private void append(Entry entry) throws IOException {
    file.append(entry);
    apply(entry);
  }

  /** The directory of the bundle. */
  public Path bundle() {
    return bundle;
  }

  /** The keys that the run was given, except paths and hosts, as {@code key=value}. */
  public List<String> options() {
    return start.identity().options();
  }

  /** Returns the findings that each finished trial added, in order. */
  public List<Findings> finished() {
    return List.copyOf(finished);
  }

  /** How often the run was resumed. */
  public int interruptions() {
    return interruptions.size();
  }

  /** Records the next trial as finished, with the files that it wrote. */
  public void finish(Findings added) throws IOException {
    append(Entry.ofTrial(kept.keepNew(bundle), added));
  }

  /**
   * Removes the files of the interrupted trial from the bundle. Some findings are stored as files,
   * and would otherwise count as results.
   *
   * @param notes receives a note on the files that are removed from the bundle
   */
  public void discardUnfinished(Consumer<String> notes) throws IOException {
    kept.clearOthers(bundle, notes);
  }

  /**
   * Checks that the run is unchanged, and returns the plan to continue with. That plan keeps the
   * stored predictions, because they depend on the original calibration.
   *
   * @param home what {@code ~} stands for
   * @throws StartException if the build, configuration or machine differs
   */
  public Plan requireSame(PlannedRun run, Plan planned, Fleet fleet, String home)
      throws IOException, StartException {
    RunIdentity.of(run, fleet, home).requireSameAs(start.identity());
    kept.check(bundle);
    String stored = Files.readString(bundle.resolve(RunFiles.PLAN));
    Plan plan = planned.withPredictions(RunFiles.plan(stored).predictions());
    if (!Json.parse(StoredSettings.inJson(RunFiles.write(plan))).equals(Json.parse(stored))) {
      throw RunIdentity.refusal(RunIdentity.Kind.CONFIGURATION, "the options give another plan");
    }
    return plan;
  }

  /**
   * Records the interruption, and returns a writer for a bundle with only the finished trials'
   * files. A bundle that was closed after the loss of a host may already have been cited. Such a
   * bundle is left unchanged, and the run continues in a copy.
   *
   * @param notes receives a note on the files that are removed from the bundle
   */
  public BundleWriter resume(List<Trial> trials, Consumer<String> notes)
      throws IOException, NoSuchBundleException {
    Bundle before = Bundle.open(bundle);
    boolean isDone = finished.size() == trials.size();
    if (before.isComplete() && isDone) {
      delete();
      throw new NoSuchBundleException(
          "cannot resume " + bundle + ": its run has ended; see it with rvi show");
    }
    String cause =
        before.isComplete()
            ? "The run ended early, as bundle " + before.id() + "."
            : before.incompleteness();
    String repeated = isDone ? null : trials.get(finished.size()).description();
    append(
        Entry.ofInterruption(
            new Interruption(
                lastProgress, Instant.now().toString(), cause, finished.size(), repeated)));
    if (before.isComplete()) {
      Path copy =
          BundleWriter.create(
                  bundle.resolve("..").normalize(),
                  Instant.parse(start.started()),
                  Files.readAllBytes(bundle.resolve(RunFiles.PLAN)))
              .directory();
      kept.copy(bundle, copy);
      // The copy's name must be durable before the journal belongs to it.
      Directories.syncParent(copy);
      if (Files.exists(input(bundle))) {
        Files.move(input(bundle), input(copy));
      }
      Files.move(path(bundle), path(copy));
      Directories.syncParent(path(copy));
      bundle = copy;
    }
    BundleWriter writer = BundleWriter.resume(bundle, Instant.parse(start.started()));
    discardUnfinished(notes);
    writer.add(
        BundleDirectory.ENV,
        Interruptions.NAME,
        RunFiles.write(new Interruptions(1, interruptions)));
    return writer;
  }

  /** Deletes the journal, so that the run can no longer be resumed. */
  public void delete() throws IOException {
    try (file) {
      Files.deleteIfExists(path(bundle));
      Files.deleteIfExists(input(bundle));
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
