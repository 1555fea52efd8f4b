package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs the manual's example that fails nodes and links. */
@Tag("clusters")
final class FaultExampleTest {
  @Test
  void shouldAppendThroughEveryFault(@TempDir Path directory) throws Exception {
    Path source = Path.of("../docs/example-faults/Faults.java").toAbsolutePath();
    Path output = directory.resolve("output.txt");

    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                source.toString(),
                "raft")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      process.waitFor();

      assertThat(Files.readAllLines(output))
          .containsSubsequence(
              "healthy: offset 0",
              "delayed: offset 1",
              "cut: offset 2",
              "paused: offset 3",
              "crashed: offset 4",
              "restarted: offset 5");

      assertThat(process.exitValue()).isZero();
    } finally {
      process.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
    }
  }
}
