package io.rvi.bench.remote;

import io.rvi.bench.os.Digests;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A local file and its name in a host's cache, which is its SHA-256 hash.
 *
 * @param name the hash, followed by {@code .jar} unless the file is an executable
 */
public record Upload(Path file, String name) {
  private static final Map<Path, Upload> KNOWN = new HashMap<>();

  /** Prepares a jar, class directory or executable for upload. Each is hashed once per process. */
  public static synchronized Upload of(Path entry) throws IOException {
    Upload known = KNOWN.get(entry);
    if (known == null) {
      Path file = Files.isDirectory(entry) ? pack(entry) : entry;
      known =
          new Upload(file, Digests.sha256(file) + (file.toString().endsWith(".jar") ? ".jar" : ""));
      KNOWN.put(entry, known);
    }
    return known;
  }

  /** Packs a directory into a jar. Sorted entries and fixed timestamps make the hash stable. */
  private static Path pack(Path directory) throws IOException {
    Path jar = Files.createTempFile("rvi-classes", ".jar");
    jar.toFile().deleteOnExit();
    try (Stream<Path> tree = Files.walk(directory, FileVisitOption.FOLLOW_LINKS);
        ZipOutputStream zip =
            new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
      for (Path file : tree.filter(Files::isRegularFile).sorted().toList()) {
        ZipEntry entry = new ZipEntry(directory.relativize(file).toString());
        entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
        zip.putNextEntry(entry);
        Files.copy(file, zip);
      }
    }
    return jar;
  }
}
