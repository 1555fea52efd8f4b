package io.rvi.bench.jmh;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.internal.UserPaths;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.internal.analysis.Planner;
import io.rvi.bench.internal.engine.PlannedRun;
import io.rvi.bench.internal.engine.TimeRange;
import io.rvi.bench.internal.engine.Trial;
import io.rvi.bench.internal.experiments.jmh.Combination;
import io.rvi.bench.internal.stored.plan.Repetitions;
import io.rvi.bench.internal.trial.Estimates;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.warmup.WarmUpLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.TimeValue;

/** Estimates how long a JMH command takes on two idle cores. */
final class ExpectedTime {

  /** The time to start and stop a fork's JVM. */
  private static final double FORK_S = 2;

  /**
   * The time for one failover event, in seconds. It includes waiting for the cluster to settle, a
   * trial without a fault, the event itself, and the restart of the affected node.
   */
  private static final double EVENT_S = 7;

  /**
   * The number of loads in a baseline comparison: the baseline, then the cluster, then the baseline
   * again.
   */
  private static final int LOADS_AROUND_BASELINE = 3;

  /**
   * A class data sharing archive is built only if the trials start at least this many nodes in
   * total. With fewer nodes, building the archive takes more time than it saves.
   */
  private static final int NODES_FOR_ARCHIVE = 10;

  /** The share of a fork's warm-ups that {@link LatencyByReplicas#THRESHOLDS} leaves. */
  private static final double LOWERED_WARM_UP_SHARE = 0.7;

  private ExpectedTime() {}

  /**
   * Whether to build a class data sharing archive for the servers before the benchmarks run. The
   * archive helps the two benchmarks that start many servers in each fork. Returns false if {@code
   * -jvm} is given, because a different JVM could not use the archive.
   */
  static boolean sharesClasses(JmhOptions options, Selection selection) {
    int nodes = 0;
    for (BenchmarkListEntry entry : selection.entries()) {
      boolean crashes = entry.getUserClassQName().equals(FailuresTolerated.class.getName());
      for (Combination one : Combinations.of(options, entry)) {
        for (Cell cell : crashes || one.isPaired() ? one.cells() : List.<Cell>of()) {
          if (cell.topology() == Topology.PROCESSES && !cell.has(Cell.Trait.EXTERNAL)) {
            nodes += one.forks() * cell.replicas();
          }
        }
      }
    }
    return nodes >= NODES_FOR_ARCHIVE && !options.getJvm().hasValue();
  }

  static TimeRange of(JmhOptions options, Selection selection) {
    TimeRange all =
        TimeRange.ofStarts(sharesClasses(options, selection) ? PlannedRun.REHEARSAL_S : 0);
    for (Map.Entry<Combination, TimeRange> one : ofEachFork(options, selection).entrySet()) {
      all = all.plus(one.getValue().times(forks(options, one.getKey())));
    }
    return all;
  }

  /** Returns the time of one fork of each combination. */
  static Map<Combination, TimeRange> ofEachFork(JmhOptions options, Selection selection) {
    Map<Combination, TimeRange> times = new LinkedHashMap<>();
    for (BenchmarkListEntry entry : selection.entries()) {
      for (Combination one : Combinations.of(options, entry)) {
        times.put(one, TimeRange.ofStarts(FORK_S).plus(fork(options, entry, one)));
      }
    }
    return times;
  }

  /**
   * Estimates a command line that rvi is about to suggest. The result is empty if the command would
   * be refused, or if its configuration comes from a pipe, which cannot be read a second time.
   */
  static Optional<TimeRange> ofSuggestion(List<String> arguments, Map<String, String> environment)
      throws IOException {
    List<String> forJmh = new ArrayList<>(arguments);
    Path file = JmhOptions.removeFile(forJmh);
    if (file != null && Files.exists(file) && !Files.isRegularFile(file)) {
      return Optional.empty();
    }
    try {
      JmhOptions options = new JmhOptions(forJmh);
      options.configure(
          file == null ? null : UserPaths.expand(file, UserPaths.home(environment)),
          environment,
          true);
      Selection selection = new Selection(options);
      Preflight.prepare(options, selection);
      return Optional.of(of(options, selection));
    } catch (CommandLineOptionException | ConfigException refused) {
      return Optional.empty();
    }
  }

  /**
   * Returns the total number of forks for a parameter combination, summed over all benchmark modes
   * and including warm-up forks.
   */
  static int forks(JmhOptions options, Combination one) {
    Collection<Mode> modes = options.getBenchModes();
    int runs = modes.contains(Mode.All) ? Mode.values().length - 1 : Math.max(1, modes.size());
    return runs * (one.forks() + options.getWarmupForkCount().orElse(0));
  }

  /**
   * Returns the total length of JMH's warm-up iterations in seconds, or 0 if the iterations have no
   * fixed length.
   */
  static double warmUpIterations(JmhOptions options, BenchmarkListEntry entry) {
    if (!options.isTimed(entry)) {
      return 0;
    }
    return options.getWarmupIterations().orElse(entry.getWarmupIterations().orElse(0))
        * seconds(
            options.getWarmupTime().orElse(entry.getWarmupTime().orElse(Defaults.WARMUP_TIME)));
  }

  private static TimeRange fork(JmhOptions options, BenchmarkListEntry entry, Combination one) {
    Cell cell = one.cells().get(0);
    if (entry.getMode() != Mode.SingleShotTime) {
      double warmUp =
          warmUp(
              cell,
              new WarmUpLimits(Duration.ZERO, Duration.ofSeconds(number(one, "warmUpMaxSeconds"))));
      return TimeRange.ofLoads(warmUp + afterWarmUp(options, entry, cell), warmUp, one.cells());
    }
    int iterations =
        options.getWarmupIterations().orElse(entry.getWarmupIterations().orElse(0))
            + measuredIterations(options, entry);
    return entry.getUserClassQName().equals(Failover.class.getName())
        ? TimeRange.ofStarts(Estimates.start(cell, 1) + iterations * EVENT_S)
        : trial(entry.getUserClassQName(), one).times(iterations);
  }

  /** The seconds that a fork which JMH itself times spends outside its automatic warm-up. */
  static double afterWarmUp(JmhOptions options, BenchmarkListEntry entry, Cell cell) {
    return Estimates.start(cell, 1)
        + warmUpIterations(options, entry)
        + (options.isTimed(entry) ? measuredIterations(options, entry) : 0)
            * seconds(
                options
                    .getMeasurementTime()
                    .orElse(entry.getMeasurementTime().orElse(Defaults.MEASUREMENT_TIME)))
        + Estimates.READ_BACK_S;
  }

  private static int measuredIterations(JmhOptions options, BenchmarkListEntry entry) {
    return options.getMeasurementIterations().orElse(entry.getMeasurementIterations().orElse(1));
  }

  private static TimeRange trial(String benchmark, Combination one) {
    Cell cell = one.cells().get(0);
    int seconds = number(one, "seconds");
    if (one.isPaired()) {
      return range(
          LatencyByReplicas.plan(
              one.cells(), number(one, "ratePerSecond"), number(one, "warmUpSeconds"), seconds, 1),
          LOWERED_WARM_UP_SHARE);
    }
    if (benchmark.equals(FailuresTolerated.class.getName())) {
      FailuresTolerated.Faults faults = new FailuresTolerated.Faults();
      faults.ratePerSecond = number(one, "ratePerSecond");
      faults.resumeMaxMs = number(one, "resumeMaxMs");
      faults.lossRecords = number(one, "lossRecords");
      List<Cell> cells = List.of(Repetitions.withCrashes(cell, true));
      return range(Planner.plan(Plan.builder(one.name()).shape(faults.shape()).cells(cells)), 1);
    }
    WarmUpLimits limits = JmhWarmUp.limits(number(one, "warmUpSeconds"));
    double loads =
        benchmark.equals(OpenLoopLatency.class.getName())
            ? Estimates.seconds(limits.min()) + seconds + 2.0 * number(one, "floorSeconds")
            : LOADS_AROUND_BASELINE * (double) seconds;
    double warmUp = warmUp(cell, limits);
    return TimeRange.ofLoads(
        Estimates.start(cell, 1) + warmUp + loads + Estimates.READ_BACK_S,
        warmUp - Estimates.seconds(limits.min()),
        one.cells());
  }

  static double warmUp(Cell cell, WarmUpLimits limits) {
    Shape shape = Shape.builder(1).warmUp(limits.min()).warmUpMax(limits.max()).build();
    return cell.topology() == Topology.EMBEDDED
        ? Estimates.warmUpInOneJvm(shape, cell)
        : Estimates.warmUp(shape, cell);
  }

  private static TimeRange range(Plan plan, double warmUpShare) {
    return Trial.of(plan).stream()
        .map(trial -> trial.task().range(trial.cells(), warmUpShare))
        .reduce(TimeRange.ZERO, TimeRange::plus);
  }

  private static double seconds(TimeValue time) {
    return time.convertTo(TimeUnit.MILLISECONDS) / 1e3;
  }

  static int number(Combination one, String parameter) {
    return Integer.parseInt(one.params().getOrDefault(parameter, "0"));
  }
}
