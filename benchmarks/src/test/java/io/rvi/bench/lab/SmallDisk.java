package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.bench.os.LabException;
import io.rvi.contract.OpenFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A file system of 100 MiB, for tests outside this package. */
public record SmallDisk(LoopVolume volume) implements AutoCloseable {
  /** Mounts a small disk, or skips the test if mounting is not allowed. */
  public static SmallDisk in(Path directory) throws IOException {
    Optional<String> unavailable = LoopVolume.unavailable(directory);
    assumeTrue(unavailable.isEmpty(), () -> unavailable.orElse(""));
    return new SmallDisk(LoopVolume.create(directory.toRealPath().resolve("disk"), 100));
  }

  /**
   * Unmounts the disk, and fails if files were left open. The open files are listed first, because
   * a garbage collection could close them while the unmount is retried.
   */
  @Override
  public void close() throws IOException {
    List<String> open = OpenFiles.under(volume.mountPoint());
    try {
      volume.remove();
    } catch (LabException e) {
      throw new AssertionError("cannot unmount; this JVM had these files open: " + open, e);
    }
    assertThat(open).as("files left open").isEmpty();
  }
}
