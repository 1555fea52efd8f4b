package io.rvi.isr.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a log remembers of itself between restarts, in one file, replaced as one.
 *
 * <p>Separate files could disagree after a crash. A single file for the whole node would let one
 * bad sector affect every partition.
 *
 * @param startOffset where the first segment begins; those before it are deleted, or about to be
 * @param recoveryPoint everything before it was flushed, so recovery need not read it
 * @param highWatermark a lower bound of the high watermark
 */
record Checkpoint(long startOffset, long recoveryPoint, long highWatermark) {
  static final String KIND = "rvi-checkpoint";
  private static final int VERSION = 1;

  static SideFile file(Disk disk, Path directory) {
    return new SideFile(disk, directory.resolve("checkpoint"), KIND, VERSION);
  }

  static Checkpoint read(SideFile file) throws SideFile.Unreadable, IOException {
    List<String> lines = file.read();
    try {
      return new Checkpoint(
          field(lines, 0, "start-offset"),
          field(lines, 1, "recovery-point"),
          field(lines, 2, "high-watermark"));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new SideFile.Unreadable(file.path() + " has invalid content");
    }
  }

  /** What a log that nobody has open had noted; null when that is nothing to be believed. */
  static @Nullable Checkpoint ofStopped(Disk disk, Path directory) throws IOException {
    try {
      return read(file(disk, directory));
    } catch (SideFile.Unreadable e) {
      return null;
    }
  }

  private static long field(List<String> lines, int line, String name) {
    String[] words = lines.get(line).split(" ", -1);
    long value = Long.parseLong(words[1]);
    if (!words[0].equals(name) || value < 0) {
      throw new IllegalArgumentException(lines.get(line));
    }
    return value;
  }

  /** Whether a segment is only there because a crash cut its deletion short. */
  boolean isOld(long baseOffset) {
    return baseOffset < startOffset;
  }

  /** What its file is to hold. */
  List<String> lines() {
    return List.of(
        "start-offset " + startOffset,
        "recovery-point " + recoveryPoint,
        "high-watermark " + highWatermark);
  }

  void write(SideFile file) throws IOException {
    file.write(lines());
  }
}
