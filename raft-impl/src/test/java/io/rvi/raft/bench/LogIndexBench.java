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
    // A segment keeps the empty table of its cache. With this size, the table has just doubled.
    measure(directory, "970KiB");
    measure(directory, "16MiB");
    System.exit(0);
  }

  private static void measure(Path directory, String segment) throws IOException {
    Path root = Files.createTempDirectory(directory, "log");
    try (var partition =
        new ScriptedPartition(root, Map.of("raft.server.log.segment.size.max", segment))) {
      Sample before = fill(partition);
      Sample after = fill(partition);
      partition.restart();
      Sample restarted = fill(partition);
      System.out.printf(
          Locale.ROOT,
          "an entry, in segments of %s: %.1f bytes, and %.1f after a restart%n",
          segment,
          after.bytesPerEntrySince(before),
          restarted.bytesPerEntrySince(before));
    }
  }

  /** Appends and applies enough entries to fill the cache, which thus counts in no difference. */
  private static Sample fill(ScriptedPartition partition) throws IOException {
    partition.appendSmallest(ENTRIES);
    partition.commitInNewTerm();
    return new Sample(partition.log().getNextIndex(), Footprint.now().heapBytes());
  }

  private record Sample(long entries, long heapBytes) {
    double bytesPerEntrySince(Sample before) {
      return (double) (heapBytes - before.heapBytes) / (entries - before.entries);
    }
  }
}
