package io.rvi.bench.cli.jmh;

import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Places;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.Problems;
import io.rvi.bench.os.TemporaryDirectory;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Checks the paths that a JMH command writes to, before the first fork starts. */
final class JmhPaths {

  private JmhPaths() {}

  /**
   * Throws a {@link ConfigException} for paths that cannot be used.
   *
   * @param base the directory against which relative paths are resolved
   */
  static void check(JmhOptions options, Selection selection, boolean writesBundle, Path base) {
    Problems problems = new Problems();
    Map<Path, Set<String>> unwritable = new LinkedHashMap<>();
    BiConsumer<String, Path> require =
        (name, directory) -> {
          requireOpen(base.resolve(directory), problems);
          Path existing = BundleWriter.nearestExisting(base.resolve(directory));
          if (!isWritableDirectory(existing)) {
            unwritable.computeIfAbsent(existing, key -> new LinkedHashSet<>()).add("-p " + name);
          }
        };
    for (String name : List.of("dataDir", "rawDir")) {
      selection.values(options, name).forEach(text -> require.accept(name, Path.of(text)));
    }
    if (writesBundle) {
      require.accept(JmhOptions.OUTPUT, options.output());
    }
    unwritable.forEach(
        (place, names) ->
            problems.add(
                String.join(", ", names)
                    + ": "
                    + place
                    + " is not a writable directory; name another"));
    for (Path named : options.outputFiles()) {
      Path file = base.resolve(named);
      requireOpen(file, problems);
      boolean writable =
          Files.exists(file)
              ? Files.isWritable(file) && !Files.isDirectory(file)
              : isWritableDirectory(file.toAbsolutePath().getParent());
      if (!writable) {
        problems.add("cannot write " + named + "; name a file in an existing, writable directory");
      }
    }
    problems.throwIfAny();
    Path jvm = Path.of(options.getJvm().orElse("java"));
    if (jvm.getParent() != null && (Files.isDirectory(jvm) || !Files.isExecutable(jvm))) {
      throw new ConfigException("-jvm " + jvm + " is not executable; name a JDK's bin/java");
    }
  }

  private static void requireOpen(Path output, Problems problems) {
    try {
      Places.requireOutsideClosedBundles(output);
    } catch (BundleException e) {
      problems.add(String.valueOf(e.getMessage()));
    }
  }

  private static boolean isWritableDirectory(@Nullable Path path) {
    return path != null && Files.isDirectory(path) && Files.isWritable(path);
  }

  /** Checks the temporary directory, where JMH keeps its lock file and each fork's output. */
  static void checkTemporary() throws StartException {
    Optional<String> failure = TemporaryDirectory.failure();
    if (failure.isPresent()) {
      throw new StartException(StartException.Kind.MACHINE, failure.get(), null);
    }
  }

  /**
   * Fails if another JMH command holds JMH's lock. JMH would detect this too, but only after rvi
   * has calibrated the machine, and that calibration would disturb the other command.
   */
  static void checkLock() throws IOException, StartException {
    Path lock = TemporaryDirectory.probe().resolve("jmh.lock");
    if (Boolean.getBoolean("jmh.ignoreLock") || !Files.exists(lock)) {
      return;
    }
    try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE)) {
      if (channel.tryLock() == null) {
        throw new StartException(
            StartException.Kind.MACHINE,
            "another JMH command is running, and the two would disturb each other; wait for it to end, or stop it",
            null);
      }
    } catch (IOException e) {
      throw new StartException(
          StartException.Kind.MACHINE, "cannot use JMH's lock " + lock + "; remove that file", e);
    }
  }

  /**
   * Checks that the output directory has enough free space. The check that other commands use is
   * unsuitable, because its error message suggests {@code -o}. In a JMH command, that option names
   * JMH's log file.
   */
  static void checkSpace(Path output) throws IOException, StartException {
    long free = Files.getFileStore(BundleWriter.nearestExisting(output)).getUsableSpace();
    if (free < BundleWriter.FREE_BYTES_MIN) {
      throw new StartException(
          StartException.Kind.MACHINE,
          "-p output: "
              + output
              + " has "
              + (free >> 20)
              + " MiB free and needs "
              + (BundleWriter.FREE_BYTES_MIN >> 20)
              + " MiB; free some or name another",
          null);
    }
  }
}
