package io.rvi.isr.log;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** A disk fault that affects a log, either while it is in use or while its node is stopped. */
enum DiskFault {
  /** No disk fault; the process is just killed. */
  KILL,
  /** Some unflushed sectors are lost. */
  POWER_LOSS,
  /** A write fails, either once or permanently. */
  WRITE_FAILS,
  /** A flush fails, either once or permanently. */
  FLUSH_FAILS,
  /** The disk is full. The write that hits the limit is partly applied. */
  FULL,
  /** One bit of a file is flipped. */
  FLIPPED_BIT,
  /** Some bytes of a file are overwritten with random data. */
  NOISE,
  /** A file is truncated. */
  CUT_FILE,
  /** A file is deleted. */
  LOST_FILE;

  private static final int NOISE_BYTES_MAX = 2_000;

  /**
   * Whether the fault is injected while the log is in use. Such a fault puts the log into the
   * failed state.
   */
  boolean whileRunning() {
    return this == WRITE_FAILS || this == FLUSH_FAILS || this == FULL;
  }

  /**
   * Whether the fault leaves evidence in the files. A truncated or deleted file does not, so the
   * loss of records appended after the last checkpoint may go undetected.
   */
  boolean leavesATrace() {
    return this != CUT_FILE && this != LOST_FILE;
  }

  /**
   * Whether this number of damage reports is plausible for the fault. Any number is plausible for a
   * power loss, because with flush {@code none} it can destroy records that were checkpointed as
   * committed.
   */
  boolean fits(int reports) {
    if (this == POWER_LOSS) {
      return true;
    }
    boolean damages = compareTo(FLIPPED_BIT) >= 0;
    return damages == (reports > 0);
  }

  void strike(SimulatedDisk disk, Path directory, Random random) {
    switch (this) {
      case KILL -> {}
      case POWER_LOSS -> disk.losePower(random);
      case WRITE_FAILS -> disk.failWriteAfter(random.nextInt(5), random.nextBoolean());
      case FLUSH_FAILS -> disk.failForceAfter(random.nextInt(5), random.nextBoolean());
      case FULL -> disk.fillUp(random.nextInt(3_000));
      case FLIPPED_BIT, NOISE, CUT_FILE, LOST_FILE -> {
        List<String> names = disk.list(directory);
        Path file = directory.resolve(names.get(random.nextInt(names.size())));
        if (this == LOST_FILE) {
          disk.delete(file);
        } else {
          disk.damage(file, damaged(disk.content(file), random));
        }
      }
    }
  }

  private byte[] damaged(byte[] bytes, Random random) {
    int at = random.nextInt(Math.max(1, bytes.length));
    if (this == CUT_FILE) {
      return Arrays.copyOf(bytes, at);
    }
    if (this == FLIPPED_BIT && bytes.length > 0) {
      bytes[at] ^= (byte) (1 << random.nextInt(8));
    }
    if (this == NOISE) {
      byte[] noise = new byte[Math.min(bytes.length - at, 1 + random.nextInt(NOISE_BYTES_MAX))];
      random.nextBytes(noise);
      System.arraycopy(noise, 0, bytes, at, noise.length);
    }
    return bytes;
  }
}
