package io.rvi.bench.lab;

import io.rvi.bench.os.Commands;
import io.rvi.bench.os.LabException;
import io.rvi.bench.os.Linux;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Lists and removes mounts, based on the kernel's mount table. */
final class Mounts {
  private static final String TABLE = "/proc/self/mountinfo";
  private static final int MOUNT_POINT_FIELD = 4;
  private static final long RETRY_NS = 100_000_000;

  private Mounts() {}

  /**
   * Returns the mount points under a directory, innermost first. The list is empty if the kernel
   * has no mount table.
   *
   * @param directory may contain symbolic links, which are resolved to match the table
   */
  static List<Path> under(Path directory) {
    Optional<Path> table = Linux.file(TABLE);
    if (table.isEmpty()) {
      return List.of();
    }
    List<Path> found = new ArrayList<>();
    Path real = real(directory);
    try {
      for (String line : Files.readAllLines(table.get(), StandardCharsets.UTF_8)) {
        String[] fields = line.split(" ", -1);
        // The table escapes spaces in paths, although the lab's own paths have none.
        Path point = Path.of(fields[MOUNT_POINT_FIELD].replace("\\040", " "));
        if (point.startsWith(real)) {
          found.add(point);
        }
      }
    } catch (IOException e) {
      throw new LabException("cannot read " + TABLE + ": " + e, e);
    }
    Collections.reverse(found);
    return found;
  }

  private static Path real(Path directory) {
    try {
      return directory.toRealPath();
    } catch (IOException e) {
      return directory
          .toAbsolutePath()
          .normalize(); // The directory is missing, or is on a failed disk.
    }
  }

  /**
   * Unmounts everything under a directory, after thawing any frozen file system.
   *
   * @throws LabException if something stays mounted; the message names it
   */
  static void unmountAllUnder(Path directory) {
    Cleanup closing = new Cleanup();
    for (Path point : under(directory)) {
      closing.attempt(() -> thaw(point));
      closing.attempt(() -> unmount(point));
    }
    closing.finish("mounts under " + directory);
  }

  private static void thaw(Path point) {
    try {
      Commands.run("fsfreeze", "-u", point.toString());
    } catch (LabException notFrozen) {
      // Thawing fails if the file system is not frozen, which is the usual case.
    }
  }

  /**
   * Unmounts a file system, with retries, because any process on the host can keep it busy for a
   * moment.
   */
  static void unmount(Path point) {
    long deadlineNs = System.nanoTime() + Timeouts.UNMOUNT_WAIT.toNanos();
    while (true) {
      try {
        Commands.run("umount", point.toString());
        return;
      } catch (LabException e) {
        if (Thread.currentThread().isInterrupted() || System.nanoTime() - deadlineNs > 0) {
          throw e;
        }
        LockSupport.parkNanos(RETRY_NS);
      }
    }
  }
}
