package io.rvi.bench.internal.host;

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

  /** That of this process. */
  public static Path path() {
    return Path.of(System.getProperty("java.io.tmpdir"));
  }

  /** Writes a file there, and returns the cause and the remedy if that fails. */
  public static Optional<String> failure(Path directory) {
    try {
      Path probe = Files.createTempFile(directory, "rvi-probe", null);
      try {
        Files.write(probe, new byte[PROBE_BYTES]);
      } finally {
        Files.delete(probe);
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "cannot write to " + directory + " (" + e + "); " + REMEDY + " to a writable directory");
    }
  }
}
