package io.rvi.bench.lab;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Caches one class data sharing archive next to the running jar, for later runs with the same jar
 * and JDK. The cache is optional, so an unwritable directory is not an error.
 *
 * @param file the archive's path, whose name depends on everything that a JVM checks when it loads
 *     an archive
 */
record ArchiveCache(Path jar, Path file) {
  private static final String SUFFIX = ".jsa";

  /**
   * Returns the cache for a class path that consists of one jar. Returns empty if the class path
   * has several entries, because such a class path belongs to a user's application.
   */
  static Optional<ArchiveCache> of(String classPath) throws IOException {
    if (classPath.contains(File.pathSeparator)) {
      return Optional.empty();
    }
    Path jar = Path.of(classPath).toAbsolutePath();
    String identity =
        String.join(
            "\n",
            classPath,
            jar.toString(),
            Long.toString(Files.size(jar)),
            Files.getLastModifiedTime(jar).toString(),
            ProcessHandle.current().info().command().orElse(""),
            Runtime.version().toString());
    UUID key = UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8));
    Path file = jar.resolveSibling(jar.getFileName() + "." + key + SUFFIX);
    // The path must not contain a colon (File.pathSeparator), because -XX:SharedArchiveFile takes a
    // list of paths and has no quoting.
    return file.toString().contains(File.pathSeparator)
        ? Optional.empty()
        : Optional.of(new ArchiveCache(jar, file));
  }

  Optional<Path> find() {
    return Optional.of(file).filter(Files::isReadable);
  }

  /**
   * Caches an archive and deletes the archives of other builds. The deletion is safe, because a JVM
   * whose archive is missing loads classes normally.
   */
  void store(Path archive) {
    try {
      deleteOthers();
      publish(archive);
    } catch (IOException e) {
      System.getLogger(ArchiveCache.class.getName())
          .log(System.Logger.Level.DEBUG, "the class archive was not cached", e);
    }
  }

  /**
   * Copies an archive into the cache atomically. A JVM does not check an archive's contents, so a
   * partly written file must never get the final name.
   */
  private void publish(Path archive) throws IOException {
    Path copy = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + SUFFIX);
    try {
      Files.copy(archive, copy);
      try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.READ)) {
        channel.force(true);
      }
      Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  private void deleteOthers() throws IOException {
    String ours = Pattern.quote(jar.getFileName().toString()) + "(\\.[-0-9a-f]{36}\\.jsa)+";
    try (DirectoryStream<Path> others =
        Files.newDirectoryStream(
            Objects.requireNonNull(jar.getParent()),
            path -> path.getFileName().toString().matches(ours))) {
      for (Path other : others) {
        Files.deleteIfExists(other);
      }
    }
  }
}
