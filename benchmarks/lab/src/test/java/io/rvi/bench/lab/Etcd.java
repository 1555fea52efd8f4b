package io.rvi.bench.lab;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** A JUnit condition for tests that need an etcd server. */
final class Etcd {
  private Etcd() {}

  /**
   * Whether etcd is on the PATH. This does not use the backend's own lookup, because a bug in that
   * lookup must not cause the backend's tests to be skipped.
   */
  static boolean isInstalled() {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "etcd")));
  }
}
