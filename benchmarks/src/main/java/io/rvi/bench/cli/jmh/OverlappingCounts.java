package io.rvi.bench.cli.jmh;

import com.sun.management.OperatingSystemMXBean;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.experiment.jmh.JmhResults;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.run.Agenda;
import io.rvi.bench.run.TimeRange;
import io.rvi.bench.verify.RunVerdict;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Runs the failure trials of the {@link DefaultBenchmarks} several at a time, each in its own fork.
 *
 * <p>These trials time nothing, and other work cannot make them count a crash as survived, or as
 * fatal while the survivors answer slowly. It can still make a trial fail or give up. Such a trial
 * is repeated alone. One that lost records or contradicts the protocol stands, because repeating
 * only surprises would favour the theory.
 */
final class OverlappingCounts {
  /** With more, starting JVMs would delay the others' heartbeats by a failure detection time. */
  private static final int JVMS_PER_CORE = 8;

  /** The fork, and a ZooKeeper server or a controller. */
  private static final int JVMS_BESIDE_NODES = 2;

  /** How much sooner trials end together than in turn on two cores, which they then keep busy. */
  private static final double SPEED_UP = 1.8;

  private final JmhOptions options;
  private final FinishedForks forks;
  private final JmhProgress progress;
  private final List<RunResult> results = new ArrayList<>();
  private final List<Combination> doubtful = new ArrayList<>();

  /** The results that stand, and the trials that must be repeated alone. */
  record Outcome(List<RunResult> results, List<Combination> doubtful) {}

  /** A fork that has ended. It has no result if it failed. */
  private record Ended(Combination trial, Collection<RunResult> results, String log) {}

  OverlappingCounts(JmhOptions options, FinishedForks forks, JmhProgress progress) {
    this.options = options;
    this.forks = forks;
    this.progress = progress;
  }

  /**
   * Whether a combination may run beside others. Nothing is known about the room on other hosts,
   * and a profiler expects to have the machine to itself.
   */
  static boolean admits(JmhOptions options, Combination one) {
    return DefaultBenchmarks.isCount(options, one)
        && options.forks()
        && options.givenProfilers().isEmpty()
        && !one.cells().get(0).topology().isRemote();
  }

  /** Returns what a trial adds to the time of a command that overlaps this many. */
  static Agenda.Item<Combination> share(Agenda.Item<Combination> alone, long trials) {
    double seconds = alone.each().middle().toSeconds() / Math.min(SPEED_UP, (double) trials);
    TimeRange each = TimeRange.ofStarts(seconds);
    return new Agenda.Item<>(alone.trial(), alone.count(), each, each.middle(), alone.clusters());
  }

  /** Runs the trials, the largest first, and returns when all forks have ended. */
  Outcome run(List<Combination> trials) throws RunnerException, InterruptedException {
    List<Combination> waiting = new ArrayList<>(trials);
    waiting.sort(Comparator.comparingInt(OverlappingCounts::jvms).reversed());
    progress.countsBegan(trials.size());
    ExecutorService threads = Executors.newCachedThreadPool();
    try (SharedJmhLock lock = new SharedJmhLock()) {
      CompletionService<Ended> ends = new ExecutorCompletionService<>(threads);
      List<Combination> running = new ArrayList<>();
      while (!waiting.isEmpty() || !running.isEmpty()) {
        Optional<Combination> next = next(waiting, running, jvmsMax());
        if (next.isPresent()) {
          waiting.remove(next.get());
          running.add(next.get());
          var unused = ends.submit(() -> fork(lock, next.get()));
        } else {
          Ended ended = ends.take().get();
          running.remove(ended.trial());
          take(ended);
        }
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException("a failure trial could not be run", e.getCause());
    } finally {
      threads.shutdownNow();
    }
    return new Outcome(results, doubtful);
  }

  /** Returns the first waiting trial that has room. One that is too large for any runs alone. */
  static Optional<Combination> next(
      List<Combination> waiting, List<Combination> running, int jvmsMax) {
    int room = jvmsMax - running.stream().mapToInt(OverlappingCounts::jvms).sum();
    return waiting.stream().filter(one -> running.isEmpty() || jvms(one) <= room).findFirst();
  }

  private static int jvms(Combination one) {
    return one.cells().get(0).replicas() + JVMS_BESIDE_NODES;
  }

  /** Even if every heap filled up, half of the memory would be left. */
  private static int jvmsMax() {
    long bytes =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    long heaps = (bytes >> 20) / 2 / JvmSpec.DEFAULT.heapMiB();
    return (int) Math.min(heaps, (long) JVMS_PER_CORE * Runtime.getRuntime().availableProcessors());
  }

  private Ended fork(SharedJmhLock lock, Combination trial) {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    Collection<RunResult> found;
    try (PrintStream stream = new PrintStream(log, true, StandardCharsets.UTF_8)) {
      found =
          lock.run(new RunnerOptions(brief(trial), SharedResults.of(options)), forks.apart(stream));
    } catch (RunnerException failed) {
      // JMH has logged the cause.
      found = List.of();
    }
    return new Ended(trial, found, log.toString(StandardCharsets.UTF_8));
  }

  /** A fork ends before C2 would pay off, and loads the same classes as its servers. */
  private Options brief(Combination trial) {
    List<String> flags = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1"));
    options.classArchive().ifPresent(archive -> flags.add("-XX:SharedArchiveFile=" + archive));
    flags.addAll(options.getJvmArgsPrepend().orElse(List.of()));
    return new OptionsBuilder()
        .parent(SeparateRuns.narrowed(options, trial))
        .jvmArgsPrepend(flags.toArray(String[]::new))
        .build();
  }

  private void take(Ended ended) {
    if (forks.isStopped()) {
      throw new CancellationException("the command was interrupted");
    }
    forks.print(ended.log());
    RunVerdict verdict =
        new JmhResults(List.of(ended.trial()), Json.parse(JmhSession.json(ended.results())))
            .verdict();
    if (stands(verdict)) {
      results.addAll(ended.results());
      ended.results().forEach(forks::add);
    } else {
      doubtful.add(ended.trial());
      progress.say(verdict.problems().get(0).text() + "; the trial will be repeated alone");
    }
  }

  static boolean stands(RunVerdict verdict) {
    return verdict.problems().isEmpty()
        || verdict.problems().stream()
            .map(Problem::severity)
            .anyMatch(one -> one == Severity.UNSAFE || one == Severity.CONTRADICTED);
  }
}
