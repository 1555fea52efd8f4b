package io.rvi.bench.cli;

import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.config.Origin;
import io.rvi.bench.config.Preset;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.ShellWords;
import io.rvi.bench.os.Secrets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats rvi commands so that they work when they are pasted into a POSIX shell. */
final class ShellCommand {
  private ShellCommand() {}

  /**
   * Returns a command line that runs rvi with the given arguments from this process's working
   * directory.
   */
  static String of(List<String> arguments) {
    return line(program(), arguments);
  }

  /**
   * Returns the command for a run with the user's settings. It always names the preset, even the
   * default one, because the user's file or environment may select another.
   */
  static String run(Preset preset, RunConfig config, @Nullable ConfigFile file) {
    List<String> words = new ArrayList<>(List.of("run", "--preset", preset.label()));
    if (file != null) {
      words.addAll(List.of("-c", file.path().toString()));
    }
    for (Assignment given : config.assignments()) {
      boolean isOption = given.origin().isUsers() && given.origin().kind() != Origin.Kind.FILE;
      if (isOption && !given.key().equals("preset")) {
        String text = Secrets.isKey(given.key()) ? Secrets.HIDDEN : Secrets.inMessage(given.text());
        words.addAll(List.of("-P", given.key() + "=" + text));
      }
    }
    return of(words);
  }

  /**
   * Returns a command line for readers on other machines. It omits the path at which rvi is
   * installed.
   */
  static String portable(List<String> arguments) {
    return line(List.of("rvi"), arguments);
  }

  private static String line(List<String> program, List<String> arguments) {
    return Stream.concat(program.stream(), arguments.stream())
        .map(ShellWords::quoted)
        .collect(Collectors.joining(" "));
  }

  /**
   * Returns the words that start rvi. They name the launcher as the user invoked it, because {@code
   * rvi} is often not on the PATH.
   */
  private static List<String> program() {
    String launcher = System.getProperty("rvi.launcher", "");
    if (!launcher.isEmpty()) {
      return List.of(launcher.contains("/") ? launcher : "./" + launcher);
    }
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-cp",
        System.getProperty("java.class.path"),
        Main.class.getName());
  }
}
