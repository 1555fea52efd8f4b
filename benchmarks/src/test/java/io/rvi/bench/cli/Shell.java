package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.lab.Lab;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs commands in this process, and keeps the standard error of the last one. */
final class Shell {
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Map<String, String> environment;

  Shell() {
    this(Map.of());
  }

  Shell(Map<String, String> environment) {
    this.environment = environment;
  }

  /** Runs a command, checks its exit code and returns its standard output. */
  String run(int exitCode, Object... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    runInto(out, exitCode, Stream.of(arguments).map(Object::toString).toList());
    return out.toString(UTF_8);
  }

  /** Returns the arguments of a run. Spaces separate the keys, whose last values count. */
  static Object[] runCommand(String keys, Path results, Path work) {
    Map<String, String> byKey = new LinkedHashMap<>();
    Stream.concat(Stream.of(keys.split(" ", -1)), Stream.of("output=" + results, "work=" + work))
        .forEach(key -> byKey.put(key.substring(0, key.indexOf('=')), key));
    Stream<String> options = byKey.values().stream().flatMap(key -> Stream.of("-P", key));
    return Stream.concat(Stream.of("run"), options).toArray();
  }

  void runInto(OutputStream out, int exitCode, List<String> arguments) {
    err.reset();
    Terminal terminal =
        new Terminal(
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            false,
            false,
            120);
    int code = new Cli(new Context(terminal, environment, Lab.backends())).run(arguments);
    assertThat(code).as("%s%n%s%s", arguments, out, errors()).isEqualTo(exitCode);
  }

  String errors() {
    return err.toString(UTF_8);
  }
}
