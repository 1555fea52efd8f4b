package io.rvi.bench.cli.jmh;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ShellWords;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.run.TimeRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.openjdk.jmh.runner.options.CommandLineOptionException;

/**
 * A JMH command line as the user typed it, or as rvi suggests it.
 *
 * @param program the start of the line, up to the arguments
 */
record TypedCommand(
    String program, List<String> arguments, Map<String, String> environment, boolean writesBundle) {

  TypedCommand with(ArgumentEdit edit) {
    return new TypedCommand(program, edit.apply(arguments), environment, writesBundle);
  }

  /** The command as an indented line that can be pasted into a shell. */
  String text() {
    return "  "
        + program
        + arguments.stream()
            .map(word -> " " + ShellWords.quoted(word))
            .collect(Collectors.joining());
  }

  Optional<TimeRange> range() throws IOException {
    return plan().map(planned -> planned.agenda().range());
  }

  /**
   * Plans the command. The result is empty if the command would be refused, or if its configuration
   * comes from a pipe, which cannot be read a second time.
   */
  Optional<PlannedCommand> plan() throws IOException {
    List<String> forJmh = new ArrayList<>(arguments);
    Path typed = JmhOptions.removeFile(forJmh);
    Path file = typed == null ? null : UserPaths.expand(typed, UserPaths.home(environment));
    if (file != null && Files.exists(file) && !Files.isRegularFile(file)) {
      return Optional.empty();
    }
    try {
      JmhOptions options = new JmhOptions(forJmh);
      options.configure(file, environment, writesBundle);
      return Optional.of(Preflight.plan(options, new Selection(options), warning -> {}));
    } catch (CommandLineOptionException | ConfigException refused) {
      return Optional.empty();
    }
  }
}
