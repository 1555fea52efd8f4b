package io.rvi.bench.cli;

import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Places;
import io.rvi.bench.os.Digests;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes the output files that the user requested from a command. */
final class OutputFiles {
  private OutputFiles() {}

  /**
   * Writes each text to its relative path under a directory. Nothing is written if any of the files
   * would be inside a finished bundle, because that bundle would then fail verification.
   *
   * @return the paths of the existing files whose content changed
   */
  static List<String> write(Path directory, Map<String, String> texts) throws BundleException {
    Places.requireOutsideClosedBundles(directory);
    for (String path : texts.keySet()) {
      // Check each path, because the file or one of its parent directories may be a symbolic link.
      Places.requireOutsideClosedBundles(directory.resolve(path));
    }
    List<String> replaced = new ArrayList<>();
    texts.forEach(
        (path, text) -> {
          if (write(directory.resolve(path), text)) {
            replaced.add(path);
          }
        });
    return replaced;
  }

  /** Writes a file, and returns whether it replaced a file with different content. */
  private static boolean write(Path file, String text) {
    try {
      Path parent = file.toAbsolutePath().getParent();
      if (parent != null) {
        Files.createDirectories(parent);
      }
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      boolean replaces =
          Files.isRegularFile(file) && !Digests.sha256(file).equals(Digests.sha256(bytes));
      Files.write(file, bytes);
      return replaces;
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
