package io.rvi.bench.finding;

import io.rvi.bench.lab.NodeHosts;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How long a JVM was paused while a load was measured.
 *
 * @param process the node's name, or {@value #HARNESS}
 * @param collectorNs the sum of its garbage collection pauses
 * @param stoppedNs the sum of all stop-the-world pauses; for the harness, only garbage collection
 * @param longestNs the longest pause; 0 for the harness, whose JVM reports only sums
 */
public record JvmPauses(String process, long collectorNs, long stoppedNs, long longestNs) {
  /** The name of the process that sends the load. */
  public static final String HARNESS = "harness";

  /** The name of a JVM that all nodes share. */
  public static final String SHARED = NodeHosts.SHARED_PROCESS;

  /**
   * The limit on the share of the time for which a JVM may be paused. Beyond it, pauses alone can
   * determine a p99.
   */
  public static final double SHARE_MAX = 0.01;

  private static final double NS_PER_MS = 1e6;

  /**
   * Matches a log line such as {@code [3.1s][gc] GC(7) Pause Young (Allocation Failure)
   * 136M->1M(494M) 3.214ms}.
   */
  private static final Pattern COLLECTION =
      Pattern.compile("\\] GC\\(\\d+\\) Pause .* (\\d+)[.,](\\d{3})ms\\s*$");

  /**
   * Matches a log line such as {@code [3.1s][safepoint] Safepoint "Cleanup", ..., At safepoint: 9
   * ns, Total: 99 ns}.
   */
  private static final Pattern STOP = Pattern.compile("\\] Safepoint \".*Total: +(\\d+) ns");

  /**
   * Parses part of a JVM's log with the tags {@code gc} and {@code safepoint}. It ignores other
   * lines, and a first or last line that is incomplete.
   */
  public static JvmPauses of(String process, String log) {
    long collector = 0;
    long stopped = 0;
    long longest = 0;
    for (String line : log.split("\n", -1)) {
      Matcher collection = COLLECTION.matcher(line);
      if (collection.find()) {
        String microseconds = collection.group(1) + collection.group(2);
        collector += Math.round(Long.parseLong(microseconds) * NS_PER_MS / 1_000);
      }
      Matcher stop = STOP.matcher(line);
      if (stop.find()) {
        long lengthNs = Long.parseLong(stop.group(1));
        stopped += lengthNs;
        longest = Math.max(longest, lengthNs);
      }
    }
    return new JvmPauses(process, collector, Math.max(stopped, collector), longest);
  }
}
