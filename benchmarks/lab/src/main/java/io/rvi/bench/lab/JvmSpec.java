package io.rvi.bench.lab;

import io.rvi.bench.os.Linux;
import java.util.ArrayList;
import java.util.List;

/**
 * How the JVM of a node is started in topology {@link Topology#PROCESSES}.
 *
 * @param heapMiB both the initial and the maximum heap, so that no run pays for its growth
 * @param flags further flags in order, including the choice of garbage collector
 */
public record JvmSpec(int heapMiB, List<String> flags) {
  /** The heap that an embedded node needs in the JVM that it shares. */
  public static final long EMBEDDED_NODE_BYTES = 100L << 20;

  /**
   * The serial collector with a small fixed heap. It starts fastest, and takes only the memory that
   * it uses, which suits trials that start many nodes.
   */
  public static final JvmSpec DEFAULT = new JvmSpec(512, List.of(JvmSpec.SERIAL));

  private static final String SERIAL = "-XX:+UseSerialGC";
  private static final String FIRST_COMPILER_ONLY = "-XX:TieredStopAtLevel=1";
  private static final String THRESHOLD_SCALING = "-XX:CompileThresholdScaling=";

  /**
   * G1 gives whole regions to an object of half a region or more, so with its own choice of 1 or 2
   * MiB, a record of 1 MiB would take twice its size. A smaller heap than this range would have too
   * few regions of 4 MiB, and for a larger one G1 chooses at least that size itself.
   */
  private static final String LARGE_REGIONS = "-XX:G1HeapRegionSize=4m";

  private static final int LARGE_REGIONS_FROM_MIB = 128;
  private static final int LARGE_REGIONS_TO_MIB = 8 << 10;

  /**
   * The largest young generation of a shared JVM. Collecting it takes well under the default
   * failure detection time, even if most of it survives.
   */
  private static final int SHARED_YOUNG_MAX_MIB = 512;

  public JvmSpec {
    flags = List.copyOf(flags);
    if (heapMiB < 32) {
      throw new IllegalArgumentException("a node's heap is at least 32 MiB, not " + heapMiB);
    }
  }

  /**
   * Returns a copy that disables the C2 compiler, because C2 takes CPU time from other nodes after
   * a JVM starts. This suits nodes that restart often, and loads that end before C2 would finish
   * compiling.
   */
  public JvmSpec withoutOptimizingCompiler() {
    if (flags.contains(FIRST_COMPILER_ONLY)) {
      return this;
    }
    List<String> more = new ArrayList<>(withThresholdScaling(1).flags);
    more.add(FIRST_COMPILER_ONLY);
    return new JvmSpec(heapMiB, more);
  }

  /**
   * Returns a copy for measuring latency, in which G1 on a pre-touched heap replaces the serial
   * collector. The serial collector copies all young objects at once, and waits for the kernel to
   * supply each page that it touches first. Another collector is left as it is.
   */
  public JvmSpec withShortPauses() {
    List<String> changed = new ArrayList<>(flags);
    int at = changed.indexOf(SERIAL);
    if (at >= 0) {
      changed.remove(at);
      if (Linux.isAvailable()) {
        changed.add(at, "-XX:+UseTransparentHugePages");
      }
      if (heapMiB >= LARGE_REGIONS_FROM_MIB && heapMiB <= LARGE_REGIONS_TO_MIB) {
        changed.add(at, LARGE_REGIONS);
      }
      changed.addAll(at, List.of("-XX:+UseG1GC", "-XX:MaxGCPauseMillis=10", "-XX:+AlwaysPreTouch"));
    }
    return new JvmSpec(heapMiB, changed);
  }

  /**
   * Returns a copy for a JVM that this many nodes share. A turn in which it collects garbage is
   * repeated, so its young generation is fixed at a size that makes collections rare, not short.
   */
  JvmSpec sharedBy(int nodes) {
    List<String> changed = new ArrayList<>(flags);
    changed.add("-Xmn" + Math.min(SHARED_YOUNG_MAX_MIB, nodes * heapMiB / 2) + "m");
    return new JvmSpec(nodes * heapMiB, changed);
  }

  /** Returns a copy with the JIT's compilation thresholds multiplied by a factor. */
  public JvmSpec withThresholdScaling(double factor) {
    List<String> changed = new ArrayList<>(flags);
    changed.removeIf(flag -> flag.startsWith(THRESHOLD_SCALING));
    if (factor != 1) {
      changed.add(THRESHOLD_SCALING + factor);
    }
    return new JvmSpec(heapMiB, changed);
  }

  /**
   * Returns the factor by which the JIT's compilation thresholds are scaled, or 1 if they are the
   * JVM's defaults.
   */
  public double thresholdScaling() {
    return flags.stream()
        .filter(flag -> flag.startsWith(THRESHOLD_SCALING))
        .mapToDouble(flag -> Double.parseDouble(flag.substring(THRESHOLD_SCALING.length())))
        .reduce(1, (earlier, later) -> later);
  }
}
