package io.rvi.bench.bundle;

import io.rvi.bench.os.Digests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The path, length and digest of one file of a bundle.
 *
 * @param path relative to the bundle, with slashes on every system
 */
record BundleFile(String path, long bytes, String sha256) {
  /** Whether the bundle digest covers this file. */
  boolean isInput() {
    return path.equals(BundleLayout.PLAN)
        || BundleDirectory.of(path).map(BundleDirectory::isInput).orElse(false);
  }

  /** The relative paths of all files under a directory, in lexicographic order. */
  static List<String> list(Path directory) throws IOException {
    Path real = directory.toRealPath();
    try (Stream<Path> paths = Files.walk(real)) {
      return paths
          .filter(path -> !Files.isDirectory(path))
          .map(path -> real.relativize(path).toString().replace('\\', '/'))
          .sorted()
          .toList();
    }
  }

  /**
   * Hashes every file that belongs in the manifest. Desktop files such as {@code .DS_Store} are
   * included only if they are in {@code listed}. A manifest may list such files because release
   * 0.1.0 included any that appeared during a run.
   */
  static List<BundleFile> scan(Path directory, Collection<String> listed) throws IOException {
    return scan(directory, listed, path -> true);
  }

  /** Hashes only those files that belong in the manifest and match {@code wanted}. */
  static List<BundleFile> scan(Path directory, Collection<String> listed, Predicate<String> wanted)
      throws IOException {
    List<BundleFile> files = new ArrayList<>();
    for (String path : list(directory).stream().filter(wanted).toList()) {
      if (BundleLayout.isDesktopFile(path)
          ? listed.contains(path)
          : !BundleLayout.isUnlisted(path)) {
        files.add(read(directory, path));
      }
    }
    return List.copyOf(files);
  }

  static BundleFile read(Path directory, String path) throws IOException {
    Path file = directory.resolve(path);
    return new BundleFile(path, Files.size(file), Digests.sha256(file));
  }

  /**
   * Computes the bundle digest. This is the SHA-256 of a listing that has one line per input file,
   * with the file's digest, length and path. The input files are the plan and the configuration,
   * environment and raw files.
   */
  static String digest(List<BundleFile> files) {
    StringBuilder lines = new StringBuilder();
    for (BundleFile file : files) {
      if (file.isInput()) {
        lines
            .append(file.sha256())
            .append(' ')
            .append(file.bytes())
            .append(' ')
            .append(file.path())
            .append('\n');
      }
    }
    return Digests.sha256(lines.toString().getBytes(StandardCharsets.UTF_8));
  }
}
