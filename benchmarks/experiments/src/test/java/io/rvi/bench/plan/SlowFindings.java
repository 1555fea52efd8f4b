package io.rvi.bench.plan;

import io.rvi.api.Flush;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.finding.SlowFinding.Roles;
import io.rvi.bench.finding.SlowFinding.Window;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.run.Planner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Synthetic plans and findings of the slow-follower experiment. */
public final class SlowFindings {
  public static final Roles QUIET = new Roles(0, 0, 0, 0, 100, 1_000_000);

  private static final long ONE_MS_NS = 1_000_000;
  private static final long ONE_S_NS = 1_000 * ONE_MS_NS;

  /** The median latency before any follower is slowed, in milliseconds. */
  private static final long BEFORE_MS = 2;

  private SlowFindings() {}

  /** Returns a slowdown that delays the given number of followers. */
  public static SlowLevel delay(long millis, int followers) {
    return new SlowLevel(SlowLevel.Kind.DELAY, millis, followers);
  }

  /** A cell of a backend. */
  public static Cell cell(String backend, int replicas) {
    return new Cell(backend, replicas, Flush.NONE, 64, Topology.PROCESSES, Map.of(), false);
  }

  /**
   * Returns a plan with both backends at three and five replicas. Each cell has three clusters, and
   * each cluster runs all of the given slowdowns.
   */
  public static Plan plan(List<SlowLevel> levels) {
    Duration second = Duration.ofSeconds(1);
    LoadSpec loadSpec =
        LoadSpec.builder(200).resumeMax(second.multipliedBy(5)).lossRecords(0).build();
    List<Cell> cells = List.of(cell("isr", 3), cell("raft", 3), cell("isr", 5), cell("raft", 5));
    SlowPlan slow = new SlowPlan(cells, levels, second.multipliedBy(10), 3, 200);
    return Planner.plan(Plan.builder("test").loadSpec(loadSpec).slow(slow));
  }

  private static Window window(long p50Ms) {
    return new Window(1_000, 990, 980, p50Ms * ONE_MS_NS, 2 * p50Ms * ONE_MS_NS);
  }

  /**
   * Returns the finding of one cluster on which the slowdown raised the median latency by {@code
   * addedMs}.
   */
  public static SlowFinding one(
      Cell cell, SlowLevel level, long addedMs, Roles during, long lastedS) {
    SlowFinding.Times times =
        new SlowFinding.Times(
            0, 5 * ONE_S_NS, 5 * ONE_S_NS, (5 + lastedS) * ONE_S_NS, (6 + lastedS) * ONE_S_NS);
    SlowFinding.Level made =
        new SlowFinding.Level(
            level,
            "slow-link",
            "delayed",
            null,
            times,
            QUIET,
            during,
            window(BEFORE_MS),
            window(BEFORE_MS + addedMs),
            window(BEFORE_MS + addedMs));
    return new SlowFinding(cell.name(), 0, 7, 600, List.of(made), null, null, null, null);
  }

  /**
   * Returns the findings of three clusters on which the slowdown raised the median latency by
   * {@code addedMs}.
   */
  public static List<SlowFinding> three(
      Cell cell, SlowLevel level, long addedMs, Roles during, long lastedS) {
    return Collections.nCopies(3, one(cell, level, addedMs, during, lastedS));
  }

  /**
   * Returns the findings of three clusters on which a 10 s slowdown raised the median latency by
   * {@code addedMs}, without evicting a follower from the ISR.
   */
  public static List<SlowFinding> three(Cell cell, SlowLevel level, long addedMs) {
    return three(cell, level, addedMs, QUIET, 10);
  }

  /** Combines the findings of these clusters into the findings of one run. */
  @SafeVarargs
  public static Findings findings(List<SlowFinding>... found) {
    List<SlowFinding> all = new ArrayList<>();
    for (List<SlowFinding> some : found) {
      all.addAll(some);
    }
    return new Findings(List.of(), List.of(), List.of(), List.of(), all, List.of(), true);
  }
}
