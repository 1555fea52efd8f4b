package io.rvi.isr.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The offsets that a log keeps across restarts. They share one file, which is replaced atomically.
 *
 * <p>Separate files could disagree after a crash. A single file for the whole node would let one
 * bad sector affect every partition.
 *
 * @param startOffset the base offset of the first segment; earlier segments have been deleted or
 *     are about to be deleted
 * @param recoveryPoint the offset below which all records are flushed, so that recovery need not
 *     scan them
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

  /** Reads the checkpoint of a log that is not open. Returns null if it is missing or corrupt. */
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

  /** Whether a segment lies before the log start offset, so that its deletion is still pending. */
  boolean isOld(long baseOffset) {
    return baseOffset < startOffset;
  }

  /** The content lines of the checkpoint file. */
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
