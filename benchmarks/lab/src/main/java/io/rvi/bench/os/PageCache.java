package io.rvi.bench.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * This machine's counters of dirty pages.
 *
 * @param dirty the pages that are not on disk yet, including those whose write has begun
 * @param written the pages that have been written back since the machine started
 */
public record PageCache(long dirty, long written) {
  /** The smallest page that Linux uses. With larger ones, a burst is understated. */
  private static final long PAGE_BYTES = 4_096;

  /** Reads the counters, or returns empty if the kernel does not report them. */
  public static Optional<PageCache> now() throws IOException {
    Optional<Path> file = Linux.file("/proc/vmstat");
    return file.isEmpty() ? Optional.empty() : parse(Files.readAllLines(file.get()));
  }

  static Optional<PageCache> parse(List<String> lines) {
    // A page leaves nr_dirty when its write begins, but enters nr_written only when that ends.
    return value(lines, "nr_dirty ")
        .flatMap(waiting -> value(lines, "nr_writeback ").map(inFlight -> waiting + inFlight))
        .flatMap(dirty -> value(lines, "nr_written ").map(all -> new PageCache(dirty, all)));
  }

  private static Optional<Long> value(List<String> lines, String name) {
    return lines.stream()
        .filter(line -> line.startsWith(name))
        .map(line -> Long.valueOf(line.substring(name.length()).strip()))
        .findFirst();
  }

  /**
   * Returns the bytes by which write-back has shrunk the dirty pages. Neither counter would do
   * alone: fsync writes pages steadily, and deleting a file drops them without writing.
   */
  public long burstBytesSince(PageCache earlier) {
    return PAGE_BYTES * Math.max(0, Math.min(earlier.dirty - dirty, written - earlier.written));
  }
}
