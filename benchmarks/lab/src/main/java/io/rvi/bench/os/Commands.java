package io.rvi.bench.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs the system commands that manage mounts, loop devices and network namespaces. */
public final class Commands {
  /**
   * The timeout for a command. These commands take milliseconds, so one that times out is stuck in
   * the kernel.
   */
  private static final Duration WAIT_MAX = Duration.ofSeconds(20);

  private static final List<Path> PLACES =
      List.of(
          Path.of("/usr/sbin"),
          Path.of("/sbin"),
          Path.of("/usr/bin"),
          Path.of("/bin"),
          Path.of("/usr/local/bin"));

  private Commands() {}

  /** Whether the host has a command. */
  public static boolean exists(String command) {
    return PLACES.stream().anyMatch(place -> Files.isExecutable(place.resolve(command)));
  }

  /** Returns the path of a system command, or its bare name, which the PATH then resolves. */
  public static String located(String command) {
    return PLACES.stream()
        .map(place -> place.resolve(command))
        .filter(Files::isExecutable)
        .findFirst()
        .map(Path::toString)
        .orElse(command);
  }

  /**
   * Runs a command, given as its name and arguments, and returns its output.
   *
   * @throws LabException if the command fails or hangs; the message has the command and any error
   *     output
   */
  public static String run(String... command) {
    command[0] = located(command[0]);
    String line = String.join(" ", command);
    try {
      ToolRun.Exit exit =
          ToolRun.toEnd(new ProcessBuilder(command).redirectErrorStream(true), WAIT_MAX)
              .orElseThrow(() -> new LabException(line + " hangs"));
      if (exit.code() != 0) {
        throw new LabException(line + ": " + exit.output().strip());
      }
      return exit.output();
    } catch (IOException e) {
      throw new LabException("cannot run " + line + ": " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while running " + line, e);
    }
  }
}
