package io.rvi.bench.jmh;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.internal.UserPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.CommandLineOptionException;

/** A shorter variant of a long JMH command. It gives a quick preview of the same results. */
record QuickerCommand(List<String> arguments, Duration expected) {
  private static final Duration LONG = Duration.ofMinutes(10);

  /**
   * The character that marks the start of each argument when the arguments are joined into one
   * string for editing. No argument can contain this character.
   */
  private static final String START = "\0";

  /** The ways to shorten a command, ordered from least to most effect on what is measured. */
  private static final List<Shortcut> SHORTCUTS =
      List.of(
          Shortcut.ofOptions("f|wf", "-f", "1"),
          Shortcut.ofOptions("wi|w"),
          Shortcut.ofOptions("i|r"),
          Shortcut.ofParameter("seconds", "10"),
          Shortcut.ofParameter("topology", "embedded"),
          Shortcut.ofParameter("replicas", "3"));

  private record Shortcut(String removed, List<String> added) {
    static Shortcut ofOptions(String names, String... added) {
      return new Shortcut("(" + names + ")[\0=]?\\d", List.of(added));
    }

    static Shortcut ofParameter(String name, String value) {
      return new Shortcut("p[\0=]?" + name + "=", List.of("-p", name + "=" + value));
    }

    List<String> apply(List<String> arguments) {
      String text = arguments.stream().map(START::concat).collect(Collectors.joining());
      String[] kept = text.replaceAll(START + "--?" + removed + "[^\0]*", "").split(START, -1);
      return Stream.concat(Stream.of(kept).skip(1), added.stream()).toList();
    }
  }

  /**
   * Returns a quicker variant of the typed command, or empty if the command is already short or no
   * shortcut shortens it.
   */
  static Optional<QuickerCommand> than(
      List<String> typed, Duration expected, Map<String, String> environment) throws IOException {
    QuickerCommand best = new QuickerCommand(typed, expected);
    for (Shortcut shortcut : SHORTCUTS) {
      if (best.expected.compareTo(LONG) > 0) {
        best = best.shortenedBy(shortcut, environment);
      }
    }
    return Optional.of(best).filter(found -> !found.expected.equals(expected));
  }

  private QuickerCommand shortenedBy(Shortcut shortcut, Map<String, String> environment)
      throws IOException {
    List<String> changed = shortcut.apply(arguments);
    List<String> forJmh = new ArrayList<>(changed);
    Path file = JmhOptions.removeFile(forJmh);
    if (file != null && Files.exists(file) && !Files.isRegularFile(file)) {
      // The configuration file is not a regular file. It may be a pipe, which cannot be read a
      // second time.
      return this;
    }
    try {
      JmhOptions options = new JmhOptions(forJmh);
      options.configure(
          file == null ? null : UserPaths.expand(file, UserPaths.home(environment)),
          environment,
          true);
      Selection selection = new Selection(options);
      Preflight.prepare(options, selection);
      Duration time = ExpectedTime.of(options, selection);
      return time.compareTo(expected) < 0 ? new QuickerCommand(changed, time) : this;
    } catch (CommandLineOptionException | ConfigException e) {
      // The shortcut does not apply to these benchmarks or backends.
      return this;
    }
  }
}
