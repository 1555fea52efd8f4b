package io.rvi.bench.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The JVM's temporary directory, which calibration, JMH and native libraries write to. */
public final class TemporaryDirectory {
  /**
   * Tells the user how to choose another directory. The {@code rvi} script passes TMPDIR to the JVM
   * as {@code java.io.tmpdir}.
   */
  public static final String REMEDY = "set TMPDIR (with java -jar, -Djava.io.tmpdir)";

  private static final int PROBE_BYTES = 4_096;

  private TemporaryDirectory() {}

  /** Writes a test file to the temporary directory, and returns the directory's path. */
  public static Path probe() throws IOException {
    return fill(Files.createTempFile("rvi-probe", null)).toAbsolutePath().resolveSibling("");
  }

  /** Tests the temporary directory, and returns the cause and the remedy if a write fails. */
  public static Optional<String> failure() {
    try {
      probe();
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(problem("the temporary directory", e));
    }
  }

  /** Tests the given directory, and returns the cause and the remedy if a write fails. */
  public static Optional<String> failure(Path directory) {
    try {
      fill(Files.createTempFile(directory, "rvi-probe", null));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(problem(directory.toString(), e));
    }
  }

  /** Writes real data, because an empty file can be created even on a full disk. */
  private static Path fill(Path probe) throws IOException {
    try {
      return Files.write(probe, new byte[PROBE_BYTES]);
    } finally {
      Files.delete(probe);
    }
  }

  private static String problem(String directory, IOException cause) {
    return "cannot write to "
        + directory
        + " ("
        + cause
        + "); "
        + REMEDY
        + " to a writable directory";
  }
}
