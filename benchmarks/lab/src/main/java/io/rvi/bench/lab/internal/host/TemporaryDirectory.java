package io.rvi.bench.lab.internal.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The JVM's temporary directory, which calibration, JMH and native libraries write to. */
public final class TemporaryDirectory {
  /** How to choose another. The launcher passes the variable on as the property. */
  public static final String REMEDY = "set TMPDIR (with java -jar, -Djava.io.tmpdir)";

  private static final int PROBE_BYTES = 4_096;

  private TemporaryDirectory() {}

  /** Writes a file to this process's, and returns its path. */
  public static Path probe() throws IOException {
    return fill(Files.createTempFile("rvi-probe", null)).toAbsolutePath().resolveSibling("");
  }

  /** Writes a file to this process's, and returns the cause and the remedy if that fails. */
  public static Optional<String> failure() {
    try {
      probe();
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(problem("the temporary directory", e));
    }
  }

  /** Writes a file to a directory, and returns the cause and the remedy if that fails. */
  public static Optional<String> failure(Path directory) {
    try {
      fill(Files.createTempFile(directory, "rvi-probe", null));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(problem(directory.toString(), e));
    }
  }

  /** A full disk still lets an empty file be created. */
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
