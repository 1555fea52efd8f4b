package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.lab.Lab;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The outcome of a command on the smallest configuration that starts a cluster. */
public record SmallRun(int code, String output) {
  /** Runs a command on a tiny configuration, which the properties may override. */
  public static SmallRun of(String command, Path directory, String... properties) {
    Map<String, String> environment =
        Map.of(
            "RVI_PRESET",
            "smoke",
            "RVI_EXPERIMENT",
            "latency",
            "RVI_BACKEND",
            "isr",
            "RVI_REPLICAS",
            "1",
            "RVI_DURATION",
            "1s",
            "RVI_SATURATION",
            "0s",
            "RVI_CRASHES",
            "false",
            "RVI_OUTPUT",
            directory.resolve("results").toString(),
            "RVI_WORK",
            directory.resolve("work").toString());
    List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
    for (String property : properties) {
      arguments.addAll(List.of("-P", property));
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    Terminal terminal = new Terminal(out, out, false, false, 1_000);
    int code = new Cli(new Context(terminal, environment, Lab.backends())).run(arguments);
    return new SmallRun(code, bytes.toString(UTF_8));
  }

  public void expect(int exitCode, String... texts) {
    assertThat(code).as(output).isEqualTo(exitCode);
    assertThat(output).contains(texts).doesNotContain("\tat ");
  }
}
