package io.rvi.isr.log;

import io.rvi.isr.batch.BatchHeader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Prints a log directory as text, for debugging and bug reports. It never modifies the log. */
public final class LogDump {
  private final Disk disk;
  private final PrintStream out;

  /** Creates a printer that writes to {@code out}. */
  public LogDump(Disk disk, PrintStream out) {
    this.disk = disk;
    this.out = out;
  }

  /**
   * Prints the checkpoint, the epoch history, every batch of every segment, and the first damage.
   * Nothing is repaired, so a torn tail is also reported as damage.
   *
   * @param directory the directory of one log
   * @return whether the log is intact; if the log is in use, a segment created during the dump may
   *     be reported as missing
   */
  public boolean print(Path directory) throws IOException {
    out.println("log " + directory);
    boolean readable = printSideFile(Checkpoint.file(disk, directory));
    readable &= printSideFile(Epochs.file(disk, directory));
    List<String> names =
        disk.list(directory).stream()
            .filter(name -> name.matches("\\d{20}\\.log"))
            .sorted()
            .toList();
    Checkpoint checkpoint = Checkpoint.ofStopped(disk, directory);
    long end = checkpoint == null ? -1 : checkpoint.startOffset();
    for (String name : names) {
      long base = Long.parseLong(name.substring(0, name.length() - Segment.SUFFIX.length()));
      Path path = directory.resolve(name);
      if (checkpoint != null && checkpoint.isOld(base)) {
        out.println(name + ": before the log's start, to be deleted");
        continue;
      }
      if (end >= 0 && base != end) {
        String what = "the records before offset " + base + " are missing";
        out.println("first damage: " + new Damage(path, 0, end, what));
        return false;
      }
      end = printSegment(path, base);
      if (end < 0) {
        return false;
      }
    }
    return isWhole(directory, checkpoint, end) && readable;
  }

  /** Whether the log reaches its checkpointed recovery point and high watermark. */
  private boolean isWhole(Path directory, @Nullable Checkpoint checkpoint, long end) {
    long promised =
        checkpoint == null ? end : Math.max(checkpoint.recoveryPoint(), checkpoint.highWatermark());
    if (end < promised) {
      String what = "the records up to offset " + promised + " are missing";
      out.println("first damage: " + new Damage(directory, 0, end, what));
    }
    return end >= promised;
  }

  private boolean printSideFile(SideFile file) throws IOException {
    out.println(file.path().getFileName() + ":");
    try {
      file.read().forEach(line -> out.println("  " + line));
      return true;
    } catch (SideFile.Unreadable e) {
      out.println("  " + e.getMessage());
      return false;
    }
  }

  /** Returns the offset after the segment's last record, or -1 when it is damaged. */
  private long printSegment(Path path, long base) throws IOException {
    try (DiskFile file = disk.open(path)) {
      SegmentHeader.State state = SegmentHeader.read(file, path, base);
      out.println(path.getFileName() + ": header " + state);
      if (state == SegmentHeader.State.UNREADABLE) {
        out.println("first damage: " + new Damage(path, 0, base, "its header is unreadable"));
        return -1;
      }
      Segment segment = new Segment(path, base, file, Integer.MAX_VALUE);
      SegmentScan scan = new SegmentScan(segment);
      scan.run(header -> printBatch(segment, header));
      if (scan.fault() == null) {
        return segment.endOffset();
      }
      Damage damage = new Damage(path, segment.bytes(), segment.endOffset(), scan.fault().words());
      out.println("first damage: " + damage);
      out.println("an intact batch follows it: " + (scan.laterBatchFollows() ? "yes" : "no"));
      return -1;
    }
  }

  private void printBatch(Segment segment, BatchHeader header) {
    out.println(
        "  byte "
            + (segment.bytes() - header.bytes())
            + ": offsets "
            + header.baseOffset()
            + ".."
            + (header.nextOffset() - 1)
            + ", epoch "
            + header.epoch()
            + ", "
            + header.bytes()
            + " bytes"
            + ", producer "
            + Long.toHexString(header.producerId())
            + "/"
            + header.producerEpoch()
            + ", sequence "
            + header.baseSequence()
            + ", at "
            + header.timestampMs()
            + " ms");
  }
}
