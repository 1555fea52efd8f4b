package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.terminal.Terminal;
import io.rvi.bench.verify.RunVerdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the last lines that a run prints. */
final class RunEndingTest {
  @TempDir Path temp;

  private String ending(String preset, RunVerdict verdict) throws IOException {
    Path file = Files.writeString(temp.resolve("my file.yaml"), "replicas: 3\npreset: " + preset);
    ConfigSources sources =
        new ConfigSources(file, Map.of("RVI_BACKEND", "isr"), List.of("isr.min.insync.replicas=2"));
    RunConfig config = new RunConfigReader(Lab.backends()).read(sources);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    new RunEnding(new Terminal(out, out, false, false, 80), config, ConfigFile.read(file))
        .verdict(verdict, temp);
    return bytes.toString(UTF_8);
  }

  @ParameterizedTest
  @CsvSource({"smoke, brief", "brief, quick"})
  void shouldKeepTheUsersSettingsInTheNextCommand(String preset, String next) throws IOException {
    assertThat(ending(preset, new RunVerdict()))
        .endsWith(
            " run --preset %s -c '%s' -P backend=isr -P isr.min.insync.replicas=2\n"
                .formatted(next, temp.resolve("my file.yaml")));
  }

  @Test
  void shouldExplainAnInstallationCheckOnlyIfItFails() throws IOException {
    RunVerdict verdict = new RunVerdict();
    verdict.add(new Problem(Severity.DEGRADED, Problem.Scope.LOADS, null, "cold", "cold times"));
    assertThat(ending("smoke", verdict)).startsWith("The installation works.\n").hasLineCount(2);

    verdict.add(Severity.INVALID, "a node did not start");
    assertThat(ending("smoke", verdict))
        .contains("a node did not start", "Report: ", "The installation check failed.")
        .doesNotContain("--preset");
  }
}
