package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.Terminal;
import io.rvi.spi.LogBackend;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The outcome of one command, run in this process. */
public record Typed(int code, String out, String err) {
  /**
   * The built-in backends. The test backends are left out, because their configuration keys
   * duplicate those of the built-in backends.
   */
  private static final List<LogBackend> BACKENDS =
      Stream.of("isr", "memory", "raft").map(Lab::backend).toList();

  public static Typed rvi(String... arguments) {
    return rvi(Map.of(), arguments);
  }

  public static Typed rvi(Map<String, String> environment, String... arguments) {
    return run(environment, false, arguments);
  }

  static Typed onTerminal(String... arguments) {
    return run(Map.of(), true, arguments);
  }

  private static Typed run(
      Map<String, String> environment, boolean isInteractive, String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal terminal =
        new Terminal(
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            isInteractive,
            false,
            120);
    int code = new Cli(new Context(terminal, environment, BACKENDS)).run(List.of(arguments));
    return new Typed(code, out.toString(UTF_8), err.toString(UTF_8));
  }

  /** Asserts that the command succeeded, and returns its standard output parsed as JSON. */
  public JsonNode json() {
    assertThat(code).as(err).isZero();
    return Json.parse(out);
  }

  /** Asserts that the command ended with the expected exit code, and returns its error messages. */
  List<String> errors(int expected) {
    assertThat(code).as(err).isEqualTo(expected);
    assertThat(err.lines()).allMatch(line -> line.startsWith("error: ") && line.length() < 1_000);
    return err.lines().toList();
  }
}
