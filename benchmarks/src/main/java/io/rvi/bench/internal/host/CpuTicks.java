package io.rvi.bench.internal.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The time of all this machine's CPUs, in clock ticks.
 *
 * @param stolen the part in which a virtual CPU had work but the hypervisor ran another guest
 */
public record CpuTicks(long stolen, long total) {
  /** No time at all; also what a kernel that does not count yields. */
  public static final CpuTicks ZERO = new CpuTicks(0, 0);

  /** Steal time is the eighth column. The later ones are already included in the first two. */
  private static final int COLUMNS = 8;

  /** The ticks since boot. */
  public static CpuTicks now() throws IOException {
    Optional<Path> stat = Linux.file("/proc/stat");
    if (stat.isEmpty()) {
      return ZERO;
    }
    try (Stream<String> lines = Files.lines(stat.get())) {
      return parse(lines.findFirst().orElse(""));
    }
  }

  /** Reads the first line of {@code /proc/stat}. */
  static CpuTicks parse(String line) {
    long[] ticks =
        Stream.of(line.split(" +")).skip(1).limit(COLUMNS).mapToLong(Long::parseLong).toArray();
    return ticks.length < COLUMNS
        ? ZERO
        : new CpuTicks(ticks[COLUMNS - 1], Arrays.stream(ticks).sum());
  }

  /** The ticks between an earlier reading and this one. */
  public CpuTicks since(CpuTicks earlier) {
    return new CpuTicks(stolen - earlier.stolen, total - earlier.total);
  }

  /** The sum of two spans. */
  public CpuTicks plus(CpuTicks other) {
    return new CpuTicks(stolen + other.stolen, total + other.total);
  }

  /** The stolen share of the time, from 0 to 1. */
  public double stolenShare() {
    return total <= 0 ? 0 : (double) stolen / total;
  }
}
