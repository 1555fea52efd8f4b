package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests commands that write their output to {@code /dev/full}. */
@EnabledOnOs(OS.LINUX)
@Tag("slow")
final class FullDiskTest {
  private static final Path FULL = Path.of("/dev/full");
  private static final String BUNDLE = Checkout.bundle("20261220T125532Z-5922653b").toString();

  private final Shell rvi = new Shell();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cite @",
        "show @ --json",
        "verify @",
        "compare @ @",
        "report @",
        "export @ --format csv",
        "config",
        "plan",
        "predict src/main/resources/examples/predict.yaml",
        "completion",
        "--help",
        "--version"
      })
  void shouldFailWhenOutputIsLost(String command) throws IOException {
    try (OutputStream full = Files.newOutputStream(FULL)) {
      rvi.runInto(full, ExitCode.MACHINE, List.of(command.replace("@", BUNDLE).split(" ")));
    }

    assertThat(rvi.errors()).containsOnlyOnce("cannot write to standard output");
  }

  @Test
  void shouldKeepTheCodeOfACommandThatFailed(@TempDir Path temp) throws IOException {
    Files.writeString(temp.resolve("INCOMPLETE"), "interrupted");
    try (OutputStream full = Files.newOutputStream(FULL)) {
      rvi.runInto(full, ExitCode.VERIFICATION, List.of("verify", temp.toString()));
    }

    assertThat(rvi.errors()).contains("cannot write to standard output");
  }

  @Test
  void shouldNameTheFileThatDidNotFit(@TempDir Path temp) throws IOException {
    Path link = Files.createSymbolicLink(temp.resolve("figures.csv"), FULL);
    rvi.run(ExitCode.MACHINE, "export", BUNDLE, "--format", "csv", "--to", temp);
    Files.delete(link);

    assertThat(rvi.errors()).contains("figures.csv: cannot be written").doesNotContain("Exception");
  }

  @Test
  void shouldTellAFullDiskFromAReaderThatHasEnough() throws Exception {
    assertThat(exitCode(ProcessBuilder.Redirect.to(FULL.toFile()))).isEqualTo(ExitCode.MACHINE);
    assertThat(exitCode(ProcessBuilder.Redirect.PIPE)).isZero();
  }

  private static int exitCode(ProcessBuilder.Redirect output) throws Exception {
    String java = ProcessHandle.current().info().command().orElse("java");
    String classPath = ManagementFactory.getRuntimeMXBean().getClassPath();
    Process process =
        new ProcessBuilder(java, "-cp", classPath, Main.class.getName(), "--version")
            .redirectOutput(output)
            .start();
    try {
      process.getInputStream().close();
      process.waitFor();
      return process.exitValue();
    } finally {
      process.destroyForcibly();
    }
  }
}
