package io.rvi.bench.lab;

import io.rvi.bench.lab.internal.host.Commands;
import java.io.IOException;
import java.nio.file.Path;

/** A file system whose image lies on another one, which can be hurt beneath it. */
record StackedVolume(LoopVolume below, LoopVolume disk) implements AutoCloseable {
  private static final int DISK_MIB = 384;

  /** Skips the test where the host has no such volumes. */
  static StackedVolume create(Path directory) throws IOException {
    Waits.assume(LoopVolume.unavailable(directory));
    LoopVolume below = LoopVolume.create(directory.toRealPath().resolve("below"), 2 * DISK_MIB);
    try {
      return new StackedVolume(
          below, LoopVolume.create(below.mountPoint().resolve("disk"), DISK_MIB));
    } catch (LabException e) {
      below.remove();
      throw e;
    }
  }

  /** The same, where bytes that do not reach the disk are lost and all else goes on. */
  static StackedVolume withoutJournal(Path directory) throws IOException {
    StackedVolume volumes = create(directory);
    // A journal that can't be written makes the file system refuse everything from then on.
    String mountPoint = volumes.disk.mountPoint().toString();
    Mounts.unmount(volumes.disk.mountPoint());
    Commands.run("tune2fs", "-O", "^has_journal", mountPoint + ".img");
    Commands.run("mount", "-o", "loop", mountPoint + ".img", mountPoint);
    return volumes;
  }

  @Override
  public void close() {
    disk.remove();
    below.remove();
  }
}
