package io.rvi.bench.lab;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** A file system of 100 MiB, for tests outside this package. */
public record SmallDisk(LoopVolume volume) implements AutoCloseable {
  /** Mounts one, or skips the test where that is not allowed. */
  public static SmallDisk in(Path directory) throws IOException {
    Optional<String> unavailable = LoopVolume.unavailable(directory);
    assumeTrue(unavailable.isEmpty(), () -> unavailable.orElse(""));
    return new SmallDisk(LoopVolume.create(directory.toRealPath().resolve("disk"), 100));
  }

  @Override
  public void close() {
    volume.remove();
  }
}
