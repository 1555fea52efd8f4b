package io.rvi.bench.cli.jmh;

import io.rvi.bench.config.Problems;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.jmh.AgainstFloor;
import io.rvi.bench.jmh.AppendThroughput;
import io.rvi.bench.jmh.LatencyByReplicas;
import io.rvi.bench.jmh.SaturationAgainstFloor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.ProfilerConfig;

/** Rejects the JMH options that would make a benchmark's figures misleading. */
final class OptionChecks {
  /**
   * The benchmarks that run a whole trial per call and report only averages. Their results stay
   * correct if one iteration runs several trials.
   */
  private static final Set<String> AVERAGED =
      Set.of(
          LatencyByReplicas.class.getName(),
          AgainstFloor.class.getName(),
          SaturationAgainstFloor.class.getName());

  private final JmhOptions options;
  private final Problems problems;
  private final List<String> warnings = new ArrayList<>();
  private final boolean isThreaded;
  private final int batch;

  private OptionChecks(JmhOptions options, Problems problems) {
    this.options = options;
    this.problems = problems;
    int grouped = Arrays.stream(options.getThreadGroups().orElse(new int[0])).sum();
    isThreaded = options.getThreads().orElse(1) != 1 || grouped > 1;
    batch = options.getMeasurementBatchSize().orElse(1);
  }

  /**
   * Checks the options, and returns a warning for each option that rvi overrides. Call this after
   * the parameters have been normalized.
   */
  static List<String> check(JmhOptions options, Selection selection, Problems problems) {
    OptionChecks checks = new OptionChecks(options, problems);
    for (BenchmarkListEntry entry : selection.entries()) {
      checks.checkSharedJvm(entry);
      if (Selection.isTrial(entry)) {
        checks.checkTrial(entry);
      } else {
        checks.checkCounting(entry);
        checks.checkPipeline(entry);
      }
    }
    Set<String> profilers = new HashSet<>();
    for (ProfilerConfig profiler : options.givenProfilers()) {
      if (!profilers.add(profiler.getKlass())) {
        problems.add("-prof " + profiler.getKlass() + " is given twice; remove one");
      }
    }
    return checks.warnings;
  }

  private Set<Mode> modes(BenchmarkListEntry entry) {
    if (options.getBenchModes().contains(Mode.All)) {
      return EnumSet.complementOf(EnumSet.of(Mode.All));
    }
    return options.getBenchModes().isEmpty()
        ? EnumSet.of(entry.getMode())
        : EnumSet.copyOf(options.getBenchModes());
  }

  /**
   * Overrides {@code -foe false} if several parameter combinations share a JVM. JMH keeps the state
   * of a failed benchmark in static fields, so the next combination would run with the parameters
   * of the failed combination but be reported under its own parameters.
   */
  private void checkSharedJvm(BenchmarkListEntry entry) {
    boolean isShared =
        !options.forks() || options.getWarmupMode().orElse(Defaults.WARMUP_MODE).isBulk();
    if (isShared
        && !options.shouldFailOnError().get()
        && Combinations.of(options, entry).size() > 1) {
      options.failOnFirstError();
      warnings.add(
          "-foe false is ignored, so the first error ends the command: after a failure, "
              + Selection.name(entry)
              + " would go on with the wrong parameters, because with "
              + (options.forks() ? "-wm" : "-f 0")
              + " its combinations share a JVM");
    }
  }

  /**
   * Checks the options of a benchmark that runs a whole trial per call. JMH averages the trials
   * within an iteration, so minimums, totals and counts are correct only with one trial per
   * iteration.
   */
  private void checkTrial(BenchmarkListEntry entry) {
    String trial = Selection.name(entry) + " is a whole trial and ";
    if (isThreaded) {
      problems.add(trial + "needs exactly one thread; remove -t and -tg");
    }
    if (!modes(entry).equals(Set.of(Mode.SingleShotTime))) {
      problems.add(trial + "must run once per iteration; remove -bm");
    }
    if (batch != 1 && !AVERAGED.contains(entry.getUserClassQName())) {
      problems.add(
          trial + "a batch would falsify its counts of records or trials; replace -bs by -i or -f");
    }
  }

  /**
   * Checks that JMH's operation count will be correct. JMH counts each batch of {@code -bs} calls
   * as {@code -opi} operations. Each call performs exactly one operation, so the two options must
   * be equal.
   */
  private void checkCounting(BenchmarkListEntry entry) {
    int operations = options.getOperationsPerInvocation().orElse(1);
    String name = Selection.name(entry);
    if (operations != batch) {
      problems.add(
          name
              + " makes one operation per call, but JMH would count "
              + operations
              + " for every "
              + batch
              + "; remove -opi and -bs, or give both the same value");
    } else if (batch != 1 && modes(entry).contains(Mode.SampleTime)) {
      problems.add(
          name + " would give the percentiles of batches, not of operations; remove -opi and -bs");
    }
  }

  /**
   * Rejects benchmark modes that would report queueing time as latency. A call of {@link
   * AppendThroughput} waits for room among the appends in flight, not for its own append to
   * complete. Call times therefore match append times only if a single append is in flight.
   */
  private void checkPipeline(BenchmarkListEntry entry) {
    if (!Selection.is(entry, AppendThroughput.class)) {
      return;
    }
    boolean isSerial =
        !isThreaded
            && Combinations.of(options, entry).stream().allMatch(OptionChecks::hasOneInFlight);
    Set<Mode> allowed =
        isSerial
            ? EnumSet.of(Mode.Throughput, Mode.AverageTime, Mode.SampleTime)
            : EnumSet.of(Mode.Throughput);
    if (!allowed.containsAll(modes(entry))) {
      problems.add(
          "-bm: AppendThroughput would time how long an append takes to queue, not its latency;"
              + " use -bm thrpt, or AppendLatency or OpenLoopLatency for latency");
    }
  }

  private static boolean hasOneInFlight(Combination one) {
    return Stream.of("depth", "partitions", "producers")
        .allMatch(name -> "1".equals(one.params().get(name)));
  }
}
