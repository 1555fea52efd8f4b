package io.rvi.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Copies and deletes the data directories of stopped nodes. */
final class DataDirs {
  private DataDirs() {}

  /** Copies a directory and its contents to a path that does not exist yet. */
  static void copyTree(Path root, Path copy) throws IOException {
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path path : tree.toList()) {
        Files.copy(path, copy.resolve(root.relativize(path)));
      }
    }
  }

  /**
   * Deletes a directory and its contents.
   *
   * @param root the directory to delete
   */
  static void deleteTree(Path root) throws IOException {
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
