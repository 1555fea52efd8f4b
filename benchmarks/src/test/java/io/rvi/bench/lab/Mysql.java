package io.rvi.bench.lab;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** The condition of tests that need a MySQL server. */
final class Mysql {
  private Mysql() {}

  /** Independent of the backend's own search, whose failure must not skip its tests. */
  static boolean isInstalled() {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "mysqld")));
  }
}
