package io.rvi.bench.lab;

import io.rvi.bench.os.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Builds a class data sharing archive (JEP 350), so that the server classes are loaded and verified
 * once for all JVMs of a lab.
 *
 * <p>Class loading dominates a server's startup time, and a run starts hundreds of servers. The
 * archive does not affect later behavior, because it holds only classes, not compiled code or
 * objects.
 */
final class ClassArchive {
  /** The timeout for the training run, which takes seconds on an idle machine. */
  private static final long REHEARSAL_MAX_S = 120;

  private ClassArchive() {}

  /**
   * Finds the archive that an earlier run cached next to the jar, or else builds one in a JVM that
   * runs {@link ClassArchiveTraining}.
   *
   * @param directory an existing directory for a new archive
   * @return the archive, or empty if the class path has directories, which a JVM cannot archive
   * @throws IOException with the JVM's last output line if the archive could not be built
   * @throws InterruptedException if the thread is interrupted, in which case the JVM is killed
   */
  public static Optional<Path> make(Path directory) throws IOException, InterruptedException {
    String classPath = ManagementFactory.getRuntimeMXBean().getClassPath();
    boolean onlyFiles =
        List.of(classPath.split(File.pathSeparator)).stream()
            .allMatch(entry -> Files.isRegularFile(Path.of(entry)));
    if (!onlyFiles) {
      return Optional.empty();
    }
    Optional<ArchiveCache> cache = ArchiveCache.of(classPath);
    Optional<Path> cached = cache.flatMap(ArchiveCache::find);
    return cached.isPresent() ? cached : Optional.of(train(classPath, directory, cache));
  }

  private static Path train(String classPath, Path directory, Optional<ArchiveCache> cache)
      throws IOException, InterruptedException {
    if (directory.toString().contains(File.pathSeparator)) {
      // The path must not contain a colon (File.pathSeparator), because -XX:SharedArchiveFile takes
      // a list of paths and has no quoting.
      throw new IOException("a JVM cannot load a class archive from a path with a colon");
    }
    Path archive = directory.resolve("classes.jsa");
    Path base = Files.createDirectories(directory.resolve("rehearsal"));
    Path log = base.resolve("log");
    Process process =
        ChildJvm.builder(
                List.of(
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:-UsePerfData",
                    "-XX:ArchiveClassesAtExit=" + archive,
                    "-Djava.io.tmpdir=" + base,
                    "-Dlogback.configurationFile=io/rvi/bench/lab/server-logback.xml",
                    "-cp",
                    classPath,
                    ClassArchiveTraining.class.getName(),
                    base.toString()))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      boolean ended = process.waitFor(REHEARSAL_MAX_S, TimeUnit.SECONDS);
      boolean isWhole = ended && process.exitValue() == 0;
      boolean isPartial = ended && process.exitValue() == ClassArchiveTraining.EXIT_PARTIAL;
      if (!(isWhole || isPartial) || !Files.isRegularFile(archive)) {
        throw new IOException(
            "no class archive: "
                + (ended ? "exit code " + process.exitValue() : "no end in 120 s")
                + "; it said: "
                + lastLine(log));
      }
      // Cache only a complete archive, because a partial one would slow down every later run.
      cache.filter(unused -> isWhole).ifPresent(one -> one.store(archive));
      return archive;
    } finally {
      process.destroyForcibly();
    }
  }

  private static String lastLine(Path log) throws IOException {
    List<String> lines = Files.readAllLines(log);
    return lines.isEmpty() ? "nothing" : lines.get(lines.size() - 1);
  }
}
