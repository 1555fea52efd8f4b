package io.rvi.bench.run;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Directories;
import io.rvi.bench.bundle.Interruptions;
import io.rvi.bench.bundle.LocalPaths;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.os.Digests;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tracks the bundle files that were written by finished work, together with their hashes. These
 * files are kept when a run is resumed.
 */
final class KeptFiles {
  /** These files are rewritten by each process, so they belong to no trial. */
  private static final Set<String> REWRITTEN = Set.of(RunFiles.FINDINGS, Interruptions.PATH);

  /** The directory of one repetition of a step, in which trials write their raw files. */
  private static final Pattern REPETITION = Pattern.compile("raw/[^/]+/f\\d+/");

  /** Matches the files that record the configuration of a trial's servers. */
  private static final Pattern SERVERS = Pattern.compile("config/servers-\\d+\\.json(\\.part)?");

  private final Map<String, String> hashes = new TreeMap<>();

  void addAll(Map<String, String> recorded) {
    hashes.putAll(recorded);
  }

  /** Makes the files that are new since the last call durable, and returns their hashes. */
  Map<String, String> keepNew(Path bundle) throws IOException {
    Map<String, String> added = new TreeMap<>();
    for (String path : list(bundle)) {
      if (!hashes.containsKey(path) && !REWRITTEN.contains(path)) {
        // Sealing would otherwise change a file whose hash the journal already has.
        LocalPaths.redactFile(bundle.resolve(path));
        added.put(path, Digests.sha256(bundle.resolve(path)));
      }
    }
    sync(bundle, added.keySet());
    hashes.putAll(added);
    return added;
  }

  private static void sync(Path bundle, Collection<String> paths) throws IOException {
    for (String path : paths) {
      try (FileChannel file = FileChannel.open(bundle.resolve(path), StandardOpenOption.WRITE)) {
        file.force(true);
      }
    }
    Directories.syncAbove(bundle, paths);
  }

  /** Throws if a kept file is missing or has changed. */
  void check(Path bundle) throws IOException {
    Set<String> present = list(bundle);
    for (Map.Entry<String, String> kept : hashes.entrySet()) {
      if (!present.contains(kept.getKey())
          || !Digests.sha256(bundle.resolve(kept.getKey())).equals(kept.getValue())) {
        throw BundleException.damaged(
            "cannot resume "
                + bundle
                + ": "
                + kept.getKey()
                + " is missing or has changed; restore it, or start a new run",
            null);
      }
    }
  }

  /**
   * Removes from the bundle every file that does not belong to finished work, and reports the
   * removed files to {@code notes}.
   */
  void clearOthers(Path bundle, Consumer<String> notes) throws IOException {
    removeUnfinished(bundle, notes);
    setAsideOthers(bundle, notes);
  }

  private void removeUnfinished(Path bundle, Consumer<String> notes) throws IOException {
    List<String> paths = others(bundle).filter(this::isOfUnfinishedTrial).toList();
    for (String path : paths) {
      Files.delete(bundle.resolve(path));
    }
    Files.deleteIfExists(bundle.resolve(RunFiles.FINDINGS));
    if (!paths.isEmpty()) {
      notes.accept("removed the files of the unfinished step: " + String.join(", ", paths));
    }
  }

  /**
   * Whether a file certainly belongs to the unfinished trial. Returns false for a file in the
   * directory of a finished trial, because the user may have put it there. Trials share
   * directories, so the unfinished trial may have written such a file too. That is harmless,
   * because the file is then moved out of the bundle instead of being deleted.
   */
  private boolean isOfUnfinishedTrial(String path) {
    Matcher repetition = REPETITION.matcher(path);
    if (!repetition.lookingAt()) {
      return SERVERS.matcher(path).matches();
    }
    String directory = repetition.group();
    return hashes.keySet().stream().noneMatch(kept -> kept.startsWith(directory));
  }

  /**
   * Moves all remaining files that are not kept into a new directory beside the bundle. They may be
   * the user's, or part of an unfinished report, and must not be sealed as results.
   */
  private void setAsideOthers(Path bundle, Consumer<String> notes) throws IOException {
    List<String> paths = others(bundle).toList();
    if (paths.isEmpty()) {
      return;
    }
    Path aside =
        Files.createTempDirectory(
            bundle.resolve("..").normalize(), "set-aside-" + bundle.getFileName() + "-");
    for (String path : paths) {
      Path target = aside.resolve(path);
      Files.createDirectories(target.getParent());
      Files.move(bundle.resolve(path), target);
    }
    notes.accept("moved files of no finished step to " + aside + ": " + String.join(", ", paths));
  }

  private Stream<String> others(Path bundle) throws IOException {
    return list(bundle).stream()
        .filter(path -> !hashes.containsKey(path) && !REWRITTEN.contains(path));
  }

  /** Copies the kept files into another bundle, and makes the copies durable. */
  void copy(Path from, Path to) throws IOException {
    for (String path : hashes.keySet()) {
      Path target = to.resolve(path);
      Files.createDirectories(target.getParent());
      Files.copy(from.resolve(path), target, StandardCopyOption.REPLACE_EXISTING);
    }
    sync(to, hashes.keySet());
  }

  private static Set<String> list(Path bundle) throws IOException {
    Bundle opened = Bundle.open(bundle);
    Set<String> paths = new TreeSet<>(opened.files(RunFiles.PLAN));
    for (BundleDirectory section : BundleDirectory.values()) {
      paths.addAll(opened.files(section.directory() + "/"));
    }
    paths.removeAll(opened.desktopFiles());
    paths.removeIf(path -> !opened.has(path));
    return paths;
  }
}
