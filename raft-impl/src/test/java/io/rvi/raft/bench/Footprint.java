package io.rvi.raft.bench;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Locale;
import org.apache.ratis.thirdparty.io.netty.util.internal.PlatformDependent;

/**
 * The resources that a JVM uses.
 *
 * @param heapBytes the size of the live objects after a full garbage collection
 * @param directBytes the size of the off-heap buffers, including Netty's
 * @param threads the number of live threads
 * @param mbeans the number of registered management beans
 */
record Footprint(long heapBytes, long directBytes, int threads, int mbeans) {
  private static final int MIB = 1 << 20;

  /** Measures the footprint of this JVM. */
  static Footprint now() {
    System.gc();
    long pools =
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .filter(pool -> pool.getName().equals("direct"))
            .mapToLong(BufferPoolMXBean::getMemoryUsed)
            .sum();
    return new Footprint(
        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(),
        pools + Math.max(0, PlatformDependent.usedDirectMemory()),
        ManagementFactory.getThreadMXBean().getThreadCount(),
        ManagementFactory.getPlatformMBeanServer().getMBeanCount());
  }

  /** Formats this footprint as one line of a process's output. */
  String encode() {
    return "footprint " + heapBytes + " " + directBytes + " " + threads + " " + mbeans;
  }

  static Footprint decode(String line) {
    long[] values = Arrays.stream(line.split(" ", -1)).skip(1).mapToLong(Long::parseLong).toArray();
    return new Footprint(values[0], values[1], (int) values[2], (int) values[3]);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "heap %.1f MiB, direct %.1f MiB, %d threads, %d MBeans",
        (double) heapBytes / MIB,
        (double) directBytes / MIB,
        threads,
        mbeans);
  }
}
