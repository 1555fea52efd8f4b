package io.rvi.raft.bench;

import io.rvi.raft.ScriptedPartition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/**
 * Measures the live heap that a replica keeps for each log entry. The only argument is a directory
 * for the logs. Run it with {@code -Xmx2g -XX:+UseSerialGC -XX:MarkSweepDeadRatio=0}, so that a
 * full collection leaves no garbage.
 *
 * <p>Each figure is the growth over 500,000 entries. Batches of one and two empty records
 * alternate, which is the worst case for the index of offsets.
 */
final class LogIndexBench {
  private static final int ENTRIES = 500_000;

  private LogIndexBench() {}

  public static void main(String[] arguments) throws IOException {
    Path directory = Files.createDirectories(Path.of(arguments[0]));
    // An evicted segment keeps the empty table of its cache. With this size, the table has just
    // doubled.
    measure(directory, "970KiB", false);
    measure(directory, "1GiB", true);
    System.exit(0);
  }

  private static void measure(Path directory, String segment, boolean isCached) throws IOException {
    Path root = Files.createTempDirectory(directory, "log");
    try (var partition =
        new ScriptedPartition(root, Map.of("raft.server.log.segment.size.max", segment))) {
      Sample before = fill(partition, isCached);
      Sample after = fill(partition, isCached);
      partition.restart();
      Sample restarted = settle(partition, isCached);
      System.out.printf(
          Locale.ROOT,
          "%s entry, in segments of %s: %.1f bytes, and %.1f after a restart%n",
          isCached ? "cached" : "indexed",
          segment,
          after.bytesPerEntrySince(before, isCached),
          restarted.bytesPerEntrySince(before, isCached));
    }
  }

  private static Sample fill(ScriptedPartition partition, boolean isCached) throws IOException {
    partition.appendSmallest(ENTRIES);
    return settle(partition, isCached);
  }

  /** Applies the log, and then has either all of it or almost none of it in memory. */
  private static Sample settle(ScriptedPartition partition, boolean isCached) throws IOException {
    if (isCached) {
      partition.appendSmallest(1);
      partition.awaitApplied(partition.log().getNextIndex() - 1);
    } else {
      for (int rolls = 0; rolls < 3; rolls++) {
        partition.commitInNewTerm();
      }
    }
    return Sample.of(partition);
  }

  private record Sample(long entries, long heapBytes, long fileBytes) {
    static Sample of(ScriptedPartition partition) throws IOException {
      long fileBytes = 0;
      for (var segment : partition.segments()) {
        fileBytes += Files.size(segment.path());
      }
      return new Sample(partition.log().getNextIndex(), Footprint.now().heapBytes(), fileBytes);
    }

    /** Leaves out the size of a cached entry on the disk, which the segments' own bound covers. */
    double bytesPerEntrySince(Sample before, boolean isCached) {
      long stored = isCached ? fileBytes - before.fileBytes : 0;
      return (double) (heapBytes - before.heapBytes - stored) / (entries - before.entries);
    }
  }
}
