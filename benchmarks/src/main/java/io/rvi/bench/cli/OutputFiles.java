package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.CliException;
import io.rvi.bench.cli.internal.ExitCode;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Files that a command was told to write. */
final class OutputFiles {
  private OutputFiles() {}

  /** Writes a file and the directories above it; what was there before is replaced. */
  static void write(Path file, String text) {
    try {
      Path parent = file.toAbsolutePath().getParent();
      if (parent != null) {
        Files.createDirectories(parent);
      }
      Files.writeString(file, text);
    } catch (IOException e) {
      String reason = e instanceof FileSystemException system ? system.getReason() : e.getMessage();
      throw new CliException(
          ExitCode.MACHINE,
          file
              + ": cannot be written ("
              + (reason == null ? e.getClass().getSimpleName() : reason)
              + "); choose another directory");
    }
  }
}
