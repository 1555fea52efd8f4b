package io.rvi.bench.lab;

import io.rvi.bench.os.Commands;
import io.rvi.bench.os.LabException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A file system whose image is stored on a second file system, so that faults can be injected below
 * the first.
 */
record StackedVolume(LoopVolume below, LoopVolume disk) implements AutoCloseable {
  private static final int DISK_MIB = 384;

  /** Creates the two volumes, or skips the test if the host cannot create loop volumes. */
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

  /**
   * Creates a volume without a journal, so that failed writes are lost but the file system keeps
   * working.
   */
  static StackedVolume withoutJournal(Path directory) throws IOException {
    StackedVolume volumes = create(directory);
    // Remove the journal, because a journal that cannot be written makes the file system reject all
    // further writes.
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
