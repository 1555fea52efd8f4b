package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs the manual's example that fails nodes and links. */
@Tag("clusters")
final class FaultExampleTest {
  @Test
  void shouldAppendThroughEveryFault(@TempDir Path directory) throws Exception {
    String example =
        Pattern.compile("(?s)## Failing nodes and links.*?```java\n(.*?)```")
            .matcher(Files.readString(Path.of("../docs/reference/java-api.md")))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    Path source = Files.writeString(directory.resolve("Faults.java"), example);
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
      boolean hasExited = process.waitFor(4, TimeUnit.MINUTES);

      assertThat(Files.readAllLines(output))
          .containsSubsequence(
              "healthy: offset 0",
              "delayed: offset 1",
              "cut: offset 2",
              "paused: offset 3",
              "crashed: offset 4",
              "restarted: offset 5");
      assertThat(hasExited).isTrue();
      assertThat(process.exitValue()).isZero();
    } finally {
      process.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
    }
  }
}
