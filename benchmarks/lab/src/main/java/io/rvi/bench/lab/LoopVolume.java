package io.rvi.bench.lab;

import io.rvi.bench.os.Commands;
import io.rvi.bench.os.LabException;
import io.rvi.bench.os.Linux;
import io.rvi.bench.os.Posix;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * A small ext4 file system in a file, mounted through a loop device. It allows disk faults without
 * the cooperation of the process that uses it.
 */
public final class LoopVolume {
  /**
   * The ioctl EXT4_IOC_SHUTDOWN, which stops the file system at once. It has the same number as
   * XFS_IOC_GOINGDOWN.
   */
  private static final long IOCTL_SHUTDOWN = 0x8004587DL;

  /**
   * The shutdown flag that prevents all further writes to the device, including the journal, as in
   * a power loss.
   */
  private static final int NO_FLUSH = 2;

  /** A size that equals, or is a multiple of, the block size of a small ext4 file system. */
  private static final int BLOCK_BYTES = 4_096;

  private static final String FILLER = "filler";

  private final Path image;
  private final Path mountPoint;
  private int powerLosses;
  private boolean isFailed;

  private LoopVolume(Path image, Path mountPoint) {
    this.image = image;
    this.mountPoint = mountPoint;
  }

  /**
   * Creates and mounts a volume.
   *
   * @param mountPoint created if absent; the image file is placed next to it
   * @param sizeMiB the size of the image, which is sparse
   * @throws LabException when the host does not allow it
   */
  static LoopVolume create(Path mountPoint, int sizeMiB) {
    Path image = mountPoint.resolveSibling(mountPoint.getFileName() + ".img");
    try {
      Files.createDirectories(mountPoint);
      try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
        file.setLength((long) sizeMiB << 20);
      }
    } catch (IOException e) {
      throw new LabException("cannot create the disk image " + image + ": " + e, e);
    }
    Commands.run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
    LoopVolume volume = new LoopVolume(image, mountPoint);
    volume.writeBootToken();
    volume.mount();
    return volume;
  }

  /**
   * Tests whether this host allows loop mounts by mounting a small volume in the directory. Returns
   * the reason if it does not.
   */
  public static Optional<String> unavailable(Path directory) {
    if (!Linux.isAvailable()) {
      return Optional.of("loop mounts need Linux");
    }
    for (String command : new String[] {"mkfs.ext4", "mount", "umount", "fsfreeze", "fallocate"}) {
      if (!Commands.exists(command)) {
        return Optional.of(
            "the command " + command + " is missing (packages util-linux and e2fsprogs)");
      }
    }
    Path probe = directory.resolve("volume-probe-" + ProcessHandle.current().pid());
    try {
      create(probe, 8).remove();
      return Optional.empty();
    } catch (LabException e) {
      return Optional.of("loop mounts are not allowed here: " + e.getMessage());
    }
  }

  private void mount() {
    Commands.run("mount", "-o", "loop", image.toString(), mountPoint.toString());
  }

  /**
   * A file next to the volume that simulates the kernel's boot id. Each {@link #losePower} changes
   * its content.
   */
  public Path bootToken() {
    return mountPoint.resolveSibling(mountPoint.getFileName() + ".boot");
  }

  private void writeBootToken() {
    try {
      Files.writeString(bootToken(), "boot-" + powerLosses + "\n", StandardCharsets.US_ASCII);
    } catch (IOException e) {
      throw new LabException("cannot write " + bootToken() + ": " + e, e);
    }
  }

  /** Returns the mount point. */
  public Path mountPoint() {
    return mountPoint;
  }

  /** Blocks all writes and syncs until {@link #thaw}. */
  public void freeze() {
    Commands.run("fsfreeze", "-f", mountPoint.toString());
  }

  /**
   * Whether the volume is frozen. This is detected by trying to freeze it, which fails if it is
   * already frozen.
   */
  public boolean isFrozen() {
    try {
      freeze();
    } catch (LabException frozenAlready) {
      return true;
    }
    thaw();
    return false;
  }

  /** Ends a freeze. */
  public void thaw() {
    Commands.run("fsfreeze", "-u", mountPoint.toString());
  }

  /** Makes all further writes and syncs fail with an I/O error. */
  public void fail() {
    if (!isFailed) {
      Posix.ioctl(mountPoint.toString(), IOCTL_SHUTDOWN, NO_FLUSH);
      isFailed = true;
    }
  }

  /** Writes all of the volume's dirty pages to the device, as kernel write-back does. */
  public void writeBack() {
    Commands.run("sync", "-f", mountPoint.toString());
  }

  /** Restores a failed volume with the data that had reached the device. It must not be in use. */
  public void remount() {
    Mounts.unmount(mountPoint);
    mount();
    isFailed = false;
  }

  /**
   * Simulates a power loss and a reboot: data that had not reached the device is lost, and the boot
   * token changes. The volume must not be in use.
   */
  public void losePower() {
    fail();
    remount();
    powerLosses++;
    writeBootToken();
  }

  /**
   * Fills the volume to the last block. For speed, most blocks are allocated without being written.
   */
  public void fill() {
    for (long bytes = freeBytes(); bytes >= BLOCK_BYTES; bytes /= 2) {
      try {
        String filler = mountPoint.resolve(FILLER + "-" + bytes).toString();
        Commands.run("fallocate", "-l", Long.toString(bytes), filler);
      } catch (LabException tooMuch) {
        // An allocation is expected to fail when it does not fit. Half the size may still fit.
      }
    }
    ByteBuffer zeros = ByteBuffer.allocate(BLOCK_BYTES);
    try (FileChannel file =
        FileChannel.open(
            mountPoint.resolve(FILLER), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      while (true) {
        zeros.clear();
        file.write(zeros);
      }
    } catch (IOException full) {
      // The volume is now full.
    }
  }

  /**
   * Frees the space that {@link #fill} took. It syncs the deletion, so that a later power loss
   * cannot make the disk full again.
   */
  public void unfill() {
    try (DirectoryStream<Path> fillers = Files.newDirectoryStream(mountPoint, FILLER + "*");
        FileChannel directory = FileChannel.open(mountPoint)) {
      for (Path filler : fillers) {
        Files.delete(filler);
      }
      directory.force(true);
    } catch (IOException e) {
      throw new LabException("cannot free " + mountPoint + ": " + e, e);
    }
  }

  /** The bytes that can still be written. */
  public long freeBytes() {
    try {
      return Files.getFileStore(mountPoint).getUsableSpace();
    } catch (IOException e) {
      throw new LabException("cannot look at " + mountPoint + ": " + e, e);
    }
  }

  /** Unmounts and deletes the volume. */
  void remove() {
    Mounts.unmountAllUnder(mountPoint);
    try {
      Files.deleteIfExists(mountPoint);
      Files.deleteIfExists(image);
      Files.deleteIfExists(bootToken());
    } catch (IOException e) {
      throw new LabException("cannot delete " + image + ": " + e, e);
    }
  }
}
