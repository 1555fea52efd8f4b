package io.rvi.bench.run;

import io.rvi.bench.os.Digests;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the code of this process by the names and checksums of the files on its class path:
 * all files in jars, and the class files in directories. Jars already contain the checksums of
 * their files, and rebuilding the same sources does not change them.
 */
final class ClassPathDigest {
  private static @Nullable String known;

  private ClassPathDigest() {}

  static synchronized String get() throws IOException {
    if (known == null) {
      known =
          of(
              Stream.of(
                      ManagementFactory.getRuntimeMXBean().getClassPath().split(File.pathSeparator))
                  .map(Path::of)
                  .toList());
    }
    return known;
  }

  static String of(List<Path> classPath) throws IOException {
    StringBuilder listing = new StringBuilder();
    for (Path entry : classPath) {
      Map<String, Long> checksums = new TreeMap<>();
      if (Files.isDirectory(entry)) {
        addDirectory(entry, checksums);
      } else if (Files.isRegularFile(entry) && entry.toString().endsWith(".jar")) {
        try (ZipFile jar = new ZipFile(entry.toFile())) {
          jar.stream()
              .filter(file -> !file.isDirectory())
              .forEach(file -> checksums.put(file.getName(), file.getCrc()));
        }
      }
      listing.append(checksums);
    }
    return Digests.sha256(listing.toString().getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Adds the checksums of a directory's class files. Other files are ignored, because a directory
   * such as {@code .} may also hold the run's output.
   */
  private static void addDirectory(Path directory, Map<String, Long> checksums) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        CRC32 checksum = new CRC32();
        checksum.update(Files.readAllBytes(file));
        checksums.put(directory.relativize(file).toString(), checksum.getValue());
      }
    }
  }
}
