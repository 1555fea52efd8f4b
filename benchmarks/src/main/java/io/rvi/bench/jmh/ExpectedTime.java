package io.rvi.bench.jmh;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.internal.UserPaths;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.internal.analysis.Planner;
import io.rvi.bench.internal.engine.PlannedRun;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.TimeValue;

/** Estimates how long a JMH command takes on an idle two-core machine. */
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
   * A class data sharing archive is built only if the crash trials start at least this many nodes
   * in total. With fewer nodes, building the archive takes more time than it saves.
   */
  private static final int NODES_FOR_ARCHIVE = 10;

  private ExpectedTime() {}

  /**
   * Whether to build a class data sharing archive for the servers before the benchmarks run. The
   * archive helps crash trials, which spend most of their time starting servers. Returns false if
   * {@code -jvm} is given, because a different JVM could not use the archive.
   */
  static boolean sharesClasses(JmhOptions options, Selection selection) {
    int nodes = 0;
    for (BenchmarkListEntry entry : selection.entries()) {
      if (entry.getUserClassQName().equals(FailuresTolerated.class.getName())) {
        for (Combination one : Combinations.of(options, entry)) {
          Cell cell = one.cells().get(0);
          if (cell.topology() == Topology.PROCESSES && !cell.has(Cell.Trait.EXTERNAL)) {
            nodes += one.forks() * cell.replicas();
          }
        }
      }
    }
    return nodes >= NODES_FOR_ARCHIVE && !options.getJvm().hasValue();
  }

  static Duration of(JmhOptions options, Selection selection) {
    double seconds = sharesClasses(options, selection) ? PlannedRun.REHEARSAL_S : 0;
    for (BenchmarkListEntry entry : selection.entries()) {
      for (Combination one : Combinations.of(options, entry)) {
        seconds += forks(options, one) * (FORK_S + fork(options, entry, one));
      }
    }
    return Duration.ofSeconds(Math.round(seconds));
  }

  /**
   * Estimates a command line that rvi is about to suggest. The result is empty if the command would
   * be refused, or if its configuration comes from a pipe, which cannot be read a second time.
   */
  static Optional<Duration> ofSuggestion(List<String> arguments, Map<String, String> environment)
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

  static double fork(JmhOptions options, BenchmarkListEntry entry, Combination one) {
    Cell cell = one.cells().get(0);
    int warmUps = options.getWarmupIterations().orElse(entry.getWarmupIterations().orElse(0));
    int measured =
        options.getMeasurementIterations().orElse(entry.getMeasurementIterations().orElse(1));
    if (entry.getMode() != Mode.SingleShotTime) {
      return Estimates.start(cell, 1)
          + warmUp(
              cell,
              new WarmUpLimits(Duration.ZERO, Duration.ofSeconds(number(one, "warmUpMaxSeconds"))))
          + warmUpIterations(options, entry)
          + (options.isTimed(entry) ? measured : 0)
              * seconds(
                  options
                      .getMeasurementTime()
                      .orElse(entry.getMeasurementTime().orElse(Defaults.MEASUREMENT_TIME)))
          + Estimates.READ_BACK_S;
    }
    return entry.getUserClassQName().equals(Failover.class.getName())
        ? Estimates.start(cell, 1) + (warmUps + measured) * EVENT_S
        : (warmUps + measured) * trial(entry.getUserClassQName(), one);
  }

  private static double trial(String benchmark, Combination one) {
    Cell cell = one.cells().get(0);
    int seconds = number(one, "seconds");
    if (one.isPaired()) {
      return seconds(
          LatencyByReplicas.plan(
              one.cells(), number(one, "ratePerSecond"), number(one, "warmUpSeconds"), seconds, 1));
    }
    if (benchmark.equals(FailuresTolerated.class.getName())) {
      FailuresTolerated.Faults faults = new FailuresTolerated.Faults();
      faults.ratePerSecond = number(one, "ratePerSecond");
      faults.resumeMaxMs = number(one, "resumeMaxMs");
      faults.lossRecords = number(one, "lossRecords");
      List<Cell> cells = List.of(Repetitions.withCrashes(cell, true));
      return seconds(
          Planner.plan(
              one.name(), 1, 1, faults.shape(), cells, new Plan.Trials(null, null, null, null)));
    }
    WarmUpLimits limits = JmhWarmUp.limits(number(one, "warmUpSeconds"));
    double loads =
        benchmark.equals(OpenLoopLatency.class.getName())
            ? Estimates.seconds(limits.min()) + seconds + 2.0 * number(one, "floorSeconds")
            : LOADS_AROUND_BASELINE * (double) seconds;
    return Estimates.start(cell, 1) + warmUp(cell, limits) + loads + Estimates.READ_BACK_S;
  }

  static double warmUp(Cell cell, WarmUpLimits limits) {
    Shape shape =
        new Shape(1, limits.min(), Duration.ZERO, Duration.ZERO, Duration.ZERO, null)
            .warmingUpTo(limits.max());
    return cell.topology() == Topology.EMBEDDED
        ? Estimates.warmUpInOneJvm(shape, cell)
        : Estimates.warmUp(shape, cell);
  }

  private static double seconds(Plan plan) {
    return Trial.of(plan).stream().mapToDouble(trial -> trial.task().seconds()).sum();
  }

  private static double seconds(TimeValue time) {
    return time.convertTo(TimeUnit.MILLISECONDS) / 1e3;
  }

  static int number(Combination one, String parameter) {
    return Integer.parseInt(one.params().getOrDefault(parameter, "0"));
  }
}
