package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A file system of 100 MiB, for tests outside this package. */
public record SmallDisk(LoopVolume volume) implements AutoCloseable {
  /** Mounts one, or skips the test where that is not allowed. */
  public static SmallDisk in(Path directory) throws IOException {
    Optional<String> unavailable = LoopVolume.unavailable(directory);
    assumeTrue(unavailable.isEmpty(), () -> unavailable.orElse(""));
    return new SmallDisk(LoopVolume.create(directory.toRealPath().resolve("disk"), 100));
  }

  /** The files on it that this JVM has open. */
  public List<Path> openFiles() throws IOException {
    List<Path> open = new ArrayList<>();
    try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (Path descriptor : descriptors) {
        try {
          open.add(Files.readSymbolicLink(descriptor));
        } catch (NoSuchFileException closed) {
          // Closed since it was listed.
        }
      }
    }
    return open.stream().filter(file -> file.startsWith(volume.mountPoint())).toList();
  }

  /** Fails on leaked files, which a garbage collection could close while the unmount is retried. */
  @Override
  public void close() throws IOException {
    List<Path> open = openFiles();
    try {
      volume.remove();
    } catch (LabException e) {
      throw new AssertionError("cannot unmount; this JVM had these files open: " + open, e);
    }
    assertThat(open).as("files left open").isEmpty();
  }
}
