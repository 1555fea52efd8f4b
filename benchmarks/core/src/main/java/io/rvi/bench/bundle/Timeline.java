package io.rvi.bench.bundle;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rvi.bench.finding.JvmPauses;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A load's latency over time, beside what the harness observed meanwhile. Time advances only while
 * the load is measured, so its turns follow each other without gaps.
 *
 * @param ratePerSecond the offered appends per second
 * @param linkDelay the one-way delay between the nodes; null for none
 * @param turns the number of turns into which the plan divided the load
 * @param intervalNs the length of each point
 */
public record Timeline(
    int version,
    String cell,
    String backend,
    double ratePerSecond,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String linkDelay,
    int turns,
    long intervalNs,
    List<Point> points) {
  /** The version of the file's format. */
  public static final int VERSION = 1;

  /** What a timeline's file name adds to the name of its load. */
  public static final String EXTENSION = ".timeline.json";

  /** The shortest load whose latency is drawn over time. */
  public static final Duration DRAWN_FROM = Duration.ofSeconds(20);

  /** The most points of one load. Each takes up to 5 kB, which decides a long load's size. */
  public static final int POINTS_MAX = 180;

  /** Rejects a later format. */
  public Timeline {
    if (version != VERSION) {
      throw new IllegalArgumentException("a timeline of version " + version + " needs a newer rvi");
    }
    points = List.copyOf(points);
  }

  /** One interval. */
  public record Point(Latency latency, Events events) {}

  /**
   * The operations that were due in an interval. A failed one is given the deadline as its time,
   * and one that the backend refused is left out. The times are 0 if none was due.
   */
  public record Latency(long operations, long failed, long p50Ns, long p99Ns, long maxNs) {}

  /**
   * What happened during an interval.
   *
   * @param pauses the JVMs that paused. The harness's longest pause is its longest sum in a second
   * @param compiledMs the compilation time of the JVM that compiled most, summed over the seconds
   * @param writtenBackBytes how far write-back shrank the dirty pages; null if that is unknown
   */
  public record Events(
      List<JvmPauses> pauses,
      long compiledMs,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long writtenBackBytes) {
    /** No observation. */
    public static final Events NONE = new Events(List.of(), 0, null);

    /** Returns the events of this period and another. */
    public Events plus(Events other) {
      Map<String, JvmPauses> byProcess = new TreeMap<>();
      add(pauses, byProcess);
      add(other.pauses, byProcess);
      Long written = other.writtenBackBytes;
      if (writtenBackBytes != null) {
        written = writtenBackBytes + (written == null ? 0 : written);
      }
      return new Events(List.copyOf(byProcess.values()), compiledMs + other.compiledMs, written);
    }

    private static void add(Collection<JvmPauses> pauses, Map<String, JvmPauses> byProcess) {
      for (JvmPauses one : pauses) {
        byProcess.merge(
            one.process(),
            one,
            (first, second) ->
                new JvmPauses(
                    first.process(),
                    first.collectorNs() + second.collectorNs(),
                    first.stoppedNs() + second.stoppedNs(),
                    Math.max(first.longestNs(), second.longestNs())));
      }
    }
  }

  /** Returns a JVM's pauses over the whole load. */
  public JvmPauses pauses(String process) {
    return points.stream().map(Point::events).reduce(Events.NONE, Events::plus).pauses().stream()
        .filter(one -> one.process().equals(process))
        .findFirst()
        .orElse(new JvmPauses(process, 0, 0, 0));
  }
}
