package io.rvi.bench.jmh;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.LoadConditions;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.PacedFloor;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Workload;
import io.rvi.bench.internal.report.EndToEnd;
import io.rvi.bench.internal.trial.BaselineTrials;
import io.rvi.bench.internal.trial.LoadAudit;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.warmup.WarmUpLimits;
import io.rvi.bench.stats.Mark;
import io.rvi.spi.SettingType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Timeout;
import org.openjdk.jmh.annotations.Warmup;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The question: what do users wait for an append, at a rate that does not care how the log feels?
 *
 * <p>The trap: to let JMH time the appends. A closed loop sends less while the log is slow, and so
 * leaves out just the samples that were slow (coordinated omission). Here a sender starts appends
 * on a schedule and each is timed from its intended start.
 *
 * <p>The score is the length of the trial and means nothing. The results are the secondary ones:
 * {@code p50}, {@code p99}, {@code p99.9} of the response time over every intended append, failed
 * ones as infinite; the rate achieved; the sender's own lateness and what it took of a core; moves
 * of the leader. Each is the mean over forks, with JMH's interval for that mean: the fork is the
 * sample. A trial that misses its rate, or whose percentile falls among failed appends, throws. A
 * percentile that the operations do not carry is left out: a p99.9 takes 29,950 of them, which the
 * defaults are made for.
 *
 * <p>Another trap: to take a tail for the log's. A machine that stops for milliseconds now and then
 * gives one to bare sockets and files too. {@code floor.p50} and {@code floor.p99} are theirs, at
 * the same rate, right before and right after the cell; {@code p99.ratio} is the cell's as a
 * multiple. They stand beside constant arrivals of appends, at rates that the floor keeps.
 *
 * <p>{@code operation=visible} times an append until a consumer with a client of its own, which
 * follows the log and asks again 1 ms after it found nothing, has read the record; {@code read} a
 * read of one record anywhere in the log. {@code arrivals} are {@code constant}, {@code poisson} as
 * of independent users, or {@code bursts} of ten.
 *
 * <p>{@code partitions} and {@code producers} spread the appends. With {@code consumers}, {@code
 * end-to-end.p50} and {@code end-to-end.p99} time the same appends to their receipt.
 *
 * <p>How to run: {@code java -jar benchmarks/target/benchmarks.jar OpenLoopLatency -p
 * backend=isr,raft -p replicas=3 -f 3}.
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@Fork(3)
@Threads(1)
@Timeout(time = 1, timeUnit = TimeUnit.HOURS) // One iteration includes the whole warm-up.
public class OpenLoopLatency {
  private static final Logger LOG = LoggerFactory.getLogger(OpenLoopLatency.class);
  private static final double NS_PER_MS = 1e6;
  private static final double P50 = 0.5;
  private static final double P99 = 0.99;

  /**
   * One trial on a fresh cluster.
   *
   * @param params which cluster
   * @param shape the load
   * @throws Exception when the trial failed
   */
  @Benchmark
  @SuppressWarnings("try") // This lab makes the directory that the floors need, and removes it.
  public LoadFinding trial(ClusterParams params, Load shape) throws Exception {
    Cell cell = params.cell(false);
    try (Lab unused = Lab.open(params.base())) {
      Optional<LoadResult> floorBefore = shape.floor(cell, params.base());
      LoadFinding load =
          Objects.requireNonNull(
              new TrialRun(params.base(), shape.rawDir).of(cell, shape.shape()).load());
      LoadFinding.Audit audit = Objects.requireNonNull(load.audit());
      LoadAudit.requireRecords(audit);
      JmhAudit.reportDropouts(audit.dropouts());
      requireFigures(load);
      report(load);
      if (floorBefore.isPresent()) {
        shape
            .floor(cell, params.base())
            .ifPresent(after -> report(new PacedFloor(floorBefore.get(), after), load));
      }
      return load;
    }
  }

  private static void report(LoadFinding load) {
    JmhWarmUp.report(Objects.requireNonNull(load.warmUp()));
    report("p50", load.p50(), load.marks(load.p50()));
    report("p99", load.p99(), load.marks(load.p99()));
    report("p99.9", load.p999(), load.marks(load.p999()));
    LoadFinding received = load.endToEnd();
    if (received != null) {
      report(EndToEnd.P50, received.p50(), EndToEnd.marks(load, LoadFinding::p50));
      report(EndToEnd.P99, received.p99(), EndToEnd.marks(load, LoadFinding::p99));
      TrialFigures.count(EndToEnd.UNRECEIVED, received.counts().failures(), "records");
    }
    TrialFigures.report("achieved", load.achievedPerSecond(), "records/s");
    TrialFigures.report("lateness.p99", load.latenessP99Ns() / NS_PER_MS, "ms");
    addConditions(load.conditions());
    TrialFigures.count("committed", load.counts().of(Outcome.COMMITTED), "records");
    TrialFigures.count("failed", load.counts().failures(), "records");
  }

  private static void addConditions(@Nullable LoadConditions conditions) {
    if (conditions == null) {
      return;
    }
    Double cores = conditions.senderCores();
    if (cores != null) {
      TrialFigures.report("sender.cores", cores, "cores");
    }
    Long moves = conditions.leaderMoves();
    if (moves != null) {
      TrialFigures.count("leader.moves", moves, "epochs");
    }
  }

  /**
   * Refuses a load that would else be shown by figures that look fast.
   *
   * @throws IllegalStateException when the rate was missed, or a percentile falls among appends
   *     that failed
   */
  static void requireFigures(LoadFinding load) {
    if (load.saturated()) {
      throw new IllegalStateException(
          "SATURATED: "
              + load.achievedPerSecond()
              + " of "
              + load.targetPerSecond()
              + " a second; lower ratePerSecond");
    }
    for (Percentile percentile : List.of(load.p50(), load.p99(), load.p999())) {
      if (percentile.carried() && percentile.atLeast()) {
        throw new IllegalStateException(
            "the quantile "
                + percentile.quantile()
                + " is "
                + percentile.text()
                + ": appends failed");
      }
    }
    LoadFinding received = load.endToEnd();
    if (received != null
        && (received.saturated() || (received.p99().carried() && received.p99().atLeast()))) {
      throw new IllegalStateException(
          "the consumers fell behind and never received "
              + received.counts().failures()
              + " records; lower ratePerSecond or add consumers");
    }
  }

  private static void report(PacedFloor floor, LoadFinding load) {
    if (floor.carries(P50)) {
      TrialFigures.report("floor.p50", floor.ns(P50) / NS_PER_MS, "ms");
    }
    if (floor.carries(P99)) {
      TrialFigures.report("floor.p99", floor.ns(P99) / NS_PER_MS, "ms");
      if (load.p99().carried()) {
        TrialFigures.report("p99.ratio", load.p99().valueNs() / floor.ns(P99), "x");
      }
    }
  }

  private static void report(String name, Percentile percentile, List<Mark> marks) {
    if (percentile.carried()) {
      TrialFigures.report(name, percentile.valueNs() / NS_PER_MS, "ms");
      for (Mark mark : marks) {
        String label = mark.label().toLowerCase(Locale.ROOT).replace(' ', '-');
        TrialFigures.count("mark." + name + "." + label, 1, "marked");
      }
    }
  }

  /** The load. */
  @State(Scope.Benchmark)
  public static class Load extends LayoutParams {
    /** Intended appends per second. At 1,000, three Raft nodes fill two cores. */
    @Param("250")
    public int ratePerSecond;

    /** What is timed: append, visible or read. */
    @Param("append")
    public String operation = "";

    /** When operations start: constant, poisson or bursts. */
    @Param("constant")
    public String arrivals = "";

    /**
     * Seconds of warm-up; -1 warms until a steady state, for at most eight minutes. A fixed length
     * is followed by an uncounted lead-in that is just as long.
     */
    @Param("" + JmhWarmUp.AUTOMATIC)
    public int warmUpSeconds;

    /** Seconds that count; with the rate above just enough operations for a p99.9. */
    @Param("120")
    public int seconds;

    /** Seconds of the floor before the cell, and of that after it; 0: no floor. */
    @Param("12")
    public int floorSeconds;

    /** Where interval logs stay, one directory a fork. */
    @Param("rvi-raw")
    public String rawDir = "";

    /** The floor at the same rate; empty where none is wanted, stands beside it or can be had. */
    Optional<LoadResult> floor(Cell cell, Path base) throws InterruptedException {
      if (floorSeconds == 0
          || !operation.equals("append")
          || !arrivals.equals("constant")
          || !layout().equals(Workload.Layout.SINGLE)) {
        return Optional.empty();
      }
      try {
        Duration measured = Duration.ofSeconds(floorSeconds);
        return Optional.of(BaselineTrials.paced(cell, base, ratePerSecond, measured));
      } catch (IOException e) {
        LOG.warn("no floor stands beside {}: {}", cell.name(), e.getMessage());
        return Optional.empty();
      }
    }

    Shape shape() {
      WarmUpLimits limits = JmhWarmUp.limits(warmUpSeconds);
      return new Shape(
              ratePerSecond,
              limits.min(),
              Duration.ofSeconds(seconds),
              Duration.ZERO,
              Duration.ofSeconds(1),
              null)
          .warmingUpTo(limits.max())
          .with(
              new Workload(
                  SettingType.oneOf(Workload.Kind.class).parse(operation),
                  SettingType.oneOf(Workload.Rhythm.class).parse(arrivals),
                  layout()));
    }
  }
}
