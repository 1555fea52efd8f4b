package io.rvi.reference.common;

import io.rvi.spi.StartException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Locates a server executable that the user has installed.
 *
 * @param remedy installation instructions, for error messages
 */
public record Executables(String backend, String remedy) {
  private static final long VERSION_SECONDS = 30;
  private static final int QUOTED_MAX = 300;

  /** Expands {@code ~/}, and looks for a name without a slash in PATH, as a shell does. */
  public Path find(String typed, Map<String, String> environment) throws StartException {
    String home = environment.getOrDefault("HOME", "");
    String name = typed.startsWith("~/") && !home.isEmpty() ? home + typed.substring(1) : typed;
    String searchPath = environment.getOrDefault("PATH", "");
    boolean isPath = name.contains("/");
    try {
      for (String directory :
          isPath ? new String[] {""} : searchPath.split(File.pathSeparator, -1)) {
        Path file = Path.of(directory, name).toAbsolutePath();
        if (Files.isRegularFile(file) && Files.isExecutable(file)) {
          return file;
        }
      }
    } catch (InvalidPathException e) {
      throw unusable("cannot look for " + name + ": " + e.getReason());
    }
    throw unusable("no executable " + name + (isPath ? "" : " in PATH"));
  }

  /** What the program prints for {@code --version}. */
  public String versionOutput(Path executable) throws StartException {
    ProcessBuilder builder = new ProcessBuilder(executable.toString(), "--version");
    try {
      Process process = builder.redirectErrorStream(true).start();
      try {
        if (!process.waitFor(VERSION_SECONDS, TimeUnit.SECONDS)) {
          throw unusable(executable + " --version did not end");
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.exitValue() != 0) {
          throw unusable(
              executable + " --version ended with exit code " + process.exitValue(), output);
        }
        return output;
      } finally {
        process.destroyForcibly();
      }
    } catch (IOException e) {
      throw unusable("cannot run " + executable + ": " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException(
          StartException.Kind.MACHINE, "backend " + backend + ": interrupted", e);
    }
  }

  /** Creates an error that quotes the program's output. */
  public StartException unusable(String why, String output) {
    String said = output.strip().replaceAll("\\s+", " ");
    String quoted = said.length() > QUOTED_MAX ? said.substring(0, QUOTED_MAX) + "..." : said;
    return unusable(why + (said.isEmpty() ? " (it prints nothing)" : " (it says: " + quoted + ")"));
  }

  /** Creates an error that ends with the installation instructions. */
  public StartException unusable(String why) {
    return new StartException(
        StartException.Kind.MACHINE, "backend " + backend + ": " + why + "; " + remedy, null);
  }
}
