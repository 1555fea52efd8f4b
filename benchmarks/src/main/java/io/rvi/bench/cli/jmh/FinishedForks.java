package io.rvi.bench.cli.jmh;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;

/**
 * Forwards JMH's output, and collects the results of each fork that finishes. JMH itself returns
 * results only if the whole command succeeds.
 */
final class FinishedForks implements OutputFormat, AutoCloseable {
  private final Thread runner = Thread.currentThread();
  private final PrintStream stream;
  private final OutputFormat format;
  private final JmhOptions options;
  private final Optional<JmhProgress> progress;
  private final SharedResults shared;

  /** Not sorted, because JMH's order cannot tell the parameters of separate runs apart. */
  private final Map<BenchmarkParams, List<BenchmarkResult>> finished = new LinkedHashMap<>();

  private final List<IterationResult> iterations = new ArrayList<>();

  /** The number of forks that the running benchmark has started, including warm-up forks. */
  private int begun;

  private final AtomicBoolean isStopped;
  private volatile boolean joinsRuns;

  /**
   * Creates the collector, which takes ownership of the log stream and the progress display. Call
   * this constructor from the thread that will run JMH.
   */
  FinishedForks(JmhOptions options, PrintStream log, JmhProgress progress) {
    this(options, log, Optional.of(progress), new AtomicBoolean());
  }

  private FinishedForks(
      JmhOptions options,
      PrintStream log,
      Optional<JmhProgress> progress,
      AtomicBoolean isStopped) {
    this.options = options;
    this.progress = progress;
    this.isStopped = isStopped;
    stream = log;
    shared = SharedResults.of(options);
    format =
        OutputFormatFactory.createFormatInstance(
            stream, options.verbosity().orElse(Defaults.VERBOSITY));
  }

  /**
   * Stops collecting and returns the results so far. After this call, further results are ignored
   * and JMH starts no more forks.
   */
  synchronized List<RunResult> stop() {
    isStopped.set(true);
    progress.ifPresent(JmhProgress::close);
    format.flush();
    return finished.entrySet().stream()
        .map(one -> new RunResult(one.getKey(), List.copyOf(one.getValue())))
        .toList();
  }

  /**
   * Returns the output of a run that overlaps others. It has a log of its own, and stops with this
   * one. Call this method from the thread of that run.
   */
  OutputFormat apart(PrintStream log) {
    FinishedForks own = new FinishedForks(options, log, Optional.empty(), isStopped);
    own.joinRuns(true);
    return own;
  }

  /** Records a fork that has finished. */
  synchronized void add(RunResult fork) {
    if (!isStopped.get()) {
      finished
          .computeIfAbsent(fork.getParams(), key -> new ArrayList<>())
          .addAll(fork.getBenchmarkResults());
      progress.ifPresent(shown -> shown.forkEnded(fork));
    }
  }

  /** Whether the command was interrupted, or has failed. */
  boolean isStopped() {
    return isStopped.get();
  }

  /** While this is on, the end of a run neither prints JMH's table nor closes the log. */
  void joinRuns(boolean isOn) {
    joinsRuns = isOn;
  }

  @Override
  public synchronized void startBenchmark(BenchmarkParams benchmark) {
    begun = 0;
    format.startBenchmark(shared.params(benchmark));
  }

  @Override
  public synchronized void iteration(BenchmarkParams benchmark, IterationParams kind, int number) {
    // Detect the first iteration of a fork. Ignore benchmarks that have no measurement iterations,
    // because they run only to warm up the fork, as with -wmb.
    if (number == 1
        && benchmark.getMeasurement().getCount() > 0
        && (kind.getType() == IterationType.WARMUP || benchmark.getWarmup().getCount() == 0)) {
      begun++;
      progress.ifPresent(shown -> shown.forkBegan(benchmark));
      iterations.clear();
    }
    format.iteration(benchmark, kind, number);
  }

  /**
   * Records an iteration's result. The last iteration of a fork includes the teardown, so when its
   * result arrives, the fork's acknowledged records have already been checked.
   */
  @Override
  public synchronized void iterationResult(
      BenchmarkParams benchmark, IterationParams kind, int number, IterationResult result) {
    if (isStopped.get()) {
      return;
    }
    format.iterationResult(benchmark, kind, number, result);
    boolean isWarmUpFork = benchmark.getForks() > 0 && begun <= benchmark.getWarmupForks();
    if (kind.getType() == IterationType.MEASUREMENT && !isWarmUpFork) {
      iterations.add(result);
      if (number == kind.getCount()) {
        BenchmarkResult fork = new BenchmarkResult(benchmark, List.copyOf(iterations));
        add(new RunResult(benchmark, List.of(fork)));
      }
    }
  }

  /**
   * Prints a line, or throws to cancel the run if it was stopped. JMH prints a line before each
   * fork, and offers no other way to prevent the next fork from starting.
   */
  @Override
  public void println(String line) {
    if (!isStopped.get()) {
      format.println(line);
    } else if (Thread.currentThread().equals(runner)) {
      throw new CancellationException("the command was interrupted");
    }
  }

  @Override
  public void endBenchmark(BenchmarkResult result) {
    format.endBenchmark(result);
  }

  @Override
  public void startRun() {
    format.startRun();
  }

  @Override
  public void endRun(Collection<RunResult> results) {
    if (!joinsRuns) {
      format.endRun(shared.results(results));
    }
  }

  @Override
  public void print(String text) {
    format.print(text);
  }

  @Override
  public void verbosePrintln(String line) {
    format.verbosePrintln(line);
  }

  @Override
  public void write(int b) {
    format.write(b);
  }

  @Override
  public void write(byte[] bytes) throws IOException {
    format.write(bytes);
  }

  @Override
  public void flush() {
    format.flush();
  }

  @Override
  public void close() {
    format.flush();
    // Close only on the runner thread. JMH also calls this method whenever a fork ends, from the
    // thread that serves that fork's connection.
    if (Thread.currentThread().equals(runner) && !joinsRuns) {
      stream.close();
      progress.ifPresent(JmhProgress::close);
    }
  }
}
