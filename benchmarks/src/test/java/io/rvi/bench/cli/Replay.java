package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rvi.bench.cli.internal.Context;
import io.rvi.bench.cli.internal.Terminal;
import io.rvi.bench.lab.Lab;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs the commands that {@link ReleasedCommands} recorded, and fails if a release ended one with 0
 * and this build does not. Each line of a list has an exit code and the arguments, separated by
 * tabs.
 *
 * <p>{@code .ci/compat} also compiles this file against the releases.
 */
final class Replay {
  /** The directory that a command may write to. It is deleted after each one. */
  static final String OUTPUT = "out";

  /**
   * The commands that open no connection themselves. To list pods or read an inventory, {@code
   * plan} and {@code config} start other programs, which {@code .ci/compat} keeps off the path.
   */
  private static final Set<String> OFFLINE =
      Set.of(
          "cite",
          "compare",
          "completion",
          "config",
          "export",
          "help",
          "plan",
          "predict",
          "report",
          "review",
          "show",
          "verify");

  /** The exit code and the two streams of a command. */
  record Ending(int code, String out, String err) {}

  private Replay() {}

  /** Takes the lists, each of which lies in a directory that is named after its release. */
  public static void main(String[] arguments) throws IOException {
    Map<List<String>, String> accepted = accepted(Stream.of(arguments).map(Path::of).toList());
    int refused = 0;
    for (Map.Entry<List<String>, String> command : accepted.entrySet()) {
      Ending ending = run(command.getKey());
      if (ending.code() != 0) {
        refused++;
        System.err.printf(
            "rvi %s: exit code %d, but 0 in %s%n%s",
            String.join(" ", command.getKey()),
            ending.code(),
            command.getValue(),
            ending.err().indent(2));
      }
    }
    System.out.printf("%d of %d commands end with 0%n", accepted.size() - refused, accepted.size());
    System.exit(refused == 0 && !accepted.isEmpty() ? 0 : 1);
  }

  /** Maps each command that ended with 0 to the last release in which it did. */
  static Map<List<String>, String> accepted(List<Path> lists) throws IOException {
    Map<List<String>, String> accepted = new LinkedHashMap<>();
    for (Path list : lists) {
      for (String line : Files.readAllLines(list)) {
        List<String> fields = List.of(line.split("\t", -1));
        if (Integer.parseInt(fields.get(0)) == 0) {
          accepted.put(
              fields.subList(1, fields.size()), list.getName(list.getNameCount() - 2).toString());
        }
      }
    }
    return accepted;
  }

  static String line(int code, List<String> command) {
    return code + "\t" + String.join("\t", command);
  }

  /** Whether a command opens no connection, and changes no bundle that later commands read. */
  static boolean isReplayable(List<String> command) {
    return OFFLINE.contains(command.get(0)) && !command.contains("--renew");
  }

  /** Returns the standard output of a command that must succeed. */
  static String output(List<String> command) throws IOException {
    Ending ending = run(command);
    if (ending.code() != 0) {
      throw new IllegalStateException("rvi " + String.join(" ", command) + ": " + ending.err());
    }
    return ending.out();
  }

  /** The names of all commands. */
  static Set<String> names() {
    return cli(new ByteArrayOutputStream(), new ByteArrayOutputStream())
        .commandLine()
        .getSubcommands()
        .keySet();
  }

  private static Cli cli(ByteArrayOutputStream out, ByteArrayOutputStream err) {
    Terminal terminal =
        new Terminal(
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            false,
            false,
            160);
    return new Cli(new Context(terminal, Map.of(), Lab.backends()));
  }

  static Ending run(List<String> command) throws IOException {
    if (!isReplayable(command)) {
      throw new IllegalArgumentException("may open a connection or change a bundle: " + command);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int code = cli(out, err).run(command);
    deleteOutput();
    return new Ending(code, out.toString(UTF_8), err.toString(UTF_8));
  }

  private static void deleteOutput() throws IOException {
    if (Files.exists(Path.of(OUTPUT))) {
      try (Stream<Path> files = Files.walk(Path.of(OUTPUT))) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
