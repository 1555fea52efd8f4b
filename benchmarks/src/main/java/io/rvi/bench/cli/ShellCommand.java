package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.ShellWords;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes commands of rvi that work when they are pasted into a POSIX shell. */
final class ShellCommand {
  private ShellCommand() {}

  /** The line that runs rvi with these arguments in this process's working directory. */
  static String of(List<String> arguments) {
    return line(program(), arguments);
  }

  /** The line for readers on other machines, which does not say where rvi is installed. */
  static String portable(List<String> arguments) {
    return line(List.of("rvi"), arguments);
  }

  private static String line(List<String> program, List<String> arguments) {
    return Stream.concat(program.stream(), arguments.stream())
        .map(ShellWords::quoted)
        .collect(Collectors.joining(" "));
  }

  /** The launcher as it was called, because {@code rvi} is often not on the path. */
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
