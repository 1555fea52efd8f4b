package io.rvi.bench.os;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The CPU time of the CPUs that this process may use, in clock ticks.
 *
 * @param stolen the time in which a virtual CPU had work but the hypervisor ran another guest
 * @param busy the time in which a CPU was running code
 * @param ioWait the time in which a CPU was idle while a task waited for disk I/O
 */
public record CpuTicks(long stolen, long busy, long ioWait, long total) {
  /**
   * A reading with all counters at zero. It is also returned if the kernel provides no CPU
   * statistics.
   */
  public static final CpuTicks ZERO = new CpuTicks(0, 0, 0, 0);

  /**
   * The number of {@code /proc/stat} columns to read. Steal time is the eighth, and the later
   * columns are already included in the first two.
   */
  private static final int COLUMNS = 8;

  private static final int IDLE = 3;
  private static final int IO_WAIT = 4;
  private static final String PERMITTED = "Cpus_allowed_list:";

  /** The ticks since boot. */
  public static CpuTicks now() throws IOException {
    Optional<Path> stat = Linux.file("/proc/stat");
    Optional<Path> status = Linux.file("/proc/self/status");
    if (stat.isEmpty() || status.isEmpty()) {
      return ZERO;
    }
    String permitted =
        Files.readAllLines(status.get(), StandardCharsets.ISO_8859_1).stream()
            .filter(line -> line.startsWith(PERMITTED))
            .map(line -> line.substring(PERMITTED.length()).strip())
            .findFirst()
            .orElse("");
    return parse(Files.readAllLines(stat.get()), permitted);
  }

  /**
   * Sums the lines of {@code /proc/stat} for a CPU list such as {@code 0-3,8}. If the file contains
   * none of the listed CPUs, this uses the total of all CPUs.
   */
  static CpuTicks parse(List<String> stat, String permitted) {
    Set<String> names = new HashSet<>();
    for (String range : permitted.isEmpty() ? new String[0] : permitted.split(",", -1)) {
      String[] ends = range.split("-", -1);
      IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
          .forEach(cpu -> names.add("cpu" + cpu));
    }
    return stat.stream()
        .filter(line -> names.contains(line.split(" ", 2)[0]))
        .map(CpuTicks::parse)
        .reduce(CpuTicks::plus)
        .orElseGet(() -> stat.isEmpty() ? ZERO : parse(stat.get(0)));
  }

  /** Reads one CPU's line of {@code /proc/stat}. */
  static CpuTicks parse(String line) {
    long[] ticks =
        Stream.of(line.split(" +")).skip(1).limit(COLUMNS).mapToLong(Long::parseLong).toArray();
    if (ticks.length < COLUMNS) {
      return ZERO;
    }
    long total = Arrays.stream(ticks).sum();
    long stolen = ticks[COLUMNS - 1];
    return new CpuTicks(
        stolen, total - stolen - ticks[IDLE] - ticks[IO_WAIT], ticks[IO_WAIT], total);
  }

  /** The ticks between an earlier reading and this one. */
  public CpuTicks since(CpuTicks earlier) {
    return new CpuTicks(
        stolen - earlier.stolen,
        busy - earlier.busy,
        ioWait - earlier.ioWait,
        total - earlier.total);
  }

  /** Returns the sum of two intervals. */
  public CpuTicks plus(CpuTicks other) {
    return new CpuTicks(
        stolen + other.stolen, busy + other.busy, ioWait + other.ioWait, total + other.total);
  }

  /** Returns steal time as a fraction of the total, from 0 to 1. */
  public double stolenShare() {
    return total <= 0 ? 0 : (double) stolen / total;
  }
}
