package io.rvi.bench.jmh;

import io.rvi.bench.internal.engine.TimeRange;
import io.rvi.bench.internal.experiments.jmh.Combination;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.openjdk.jmh.infra.BenchmarkParams;

/** Shows that JMH is still running, because a warm-up prints nothing. */
final class JmhProgress implements AutoCloseable {
  /** The interval between progress lines, in seconds, when a line cannot be redrawn in place. */
  private static final int PERIOD_S = 25;

  private static final String ERASE_LINE = "\r\u001b[K";

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final long startNs = System.nanoTime();
  private final PrintStream err;
  private final TimeRange expected;
  private final ForkPace pace;
  private final List<Combination> combinations;
  private final int forks;
  private final boolean replacesLog;
  private int begun;

  /**
   * Starts showing progress. If {@code replacesLog} is true, this object prints one line per fork
   * and redraws the elapsed time below those lines.
   */
  JmhProgress(PrintStream err, JmhOptions options, Selection selection, boolean replacesLog) {
    this.err = err;
    this.replacesLog = replacesLog;
    expected = ExpectedTime.of(options, selection);
    combinations = Combinations.of(options, selection);
    forks = combinations.stream().mapToInt(one -> ExpectedTime.forks(options, one)).sum();
    pace =
        new ForkPace(
            ExpectedTime.ofEachFork(options, selection), one -> ExpectedTime.forks(options, one));
    int period = replacesLog ? 1 : PERIOD_S;
    if (!options.isSilent()) {
      var unused = timer.scheduleAtFixedRate(this::showTime, period, period, TimeUnit.SECONDS);
    }
  }

  synchronized void showTime() {
    String text = timeText(elapsed(), expected, pace.total());
    if (!timer.isShutdown()) {
      // If JMH's log is shown, start a new line, because JMH has not yet ended the line of the
      // running iteration.
      err.printf(replacesLog ? ERASE_LINE + "%s" : "%n# %s%n", text);
    }
  }

  /** Shows the planned range until the finished forks give a corrected total. */
  static String timeText(Duration elapsed, TimeRange planned, Optional<Duration> corrected) {
    boolean isOverdue =
        corrected
            .map(total -> elapsed.compareTo(total) > 0)
            .orElse(elapsed.toSeconds() > Math.max(60, planned.all().slowS()));
    return String.format(
        Locale.ROOT,
        "Running for %d:%02d%s %s",
        elapsed.toMinutes(),
        elapsed.toSecondsPart(),
        isOverdue ? ", longer than the estimate of" : " of",
        corrected.map(JmhProgress::about).orElse(planned.text()));
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNs);
  }

  synchronized void forkBegan(BenchmarkParams fork) {
    combinations.stream()
        .filter(one -> one.benchmark().equals(fork.getBenchmark()))
        .filter(
            one ->
                one.params().entrySet().stream()
                    .allMatch(param -> param.getValue().equals(fork.getParam(param.getKey()))))
        .findFirst()
        .ifPresent(one -> pace.began(one, elapsed()));
    if (replacesLog) {
      String varied =
          fork.getParamsKeys().stream()
              .filter(
                  key ->
                      combinations.stream()
                              .map(one -> one.params().get(key))
                              .filter(Objects::nonNull)
                              .distinct()
                              .count()
                          > 1)
              .map(key -> " " + key + "=" + fork.getParam(key))
              .collect(Collectors.joining());
      begun++;
      err.println(
          ERASE_LINE
              + "Fork "
              + begun
              + " of "
              + forks
              + ": "
              + Combination.name(fork.getBenchmark())
              + varied);
    }
  }

  private static String about(Duration time) {
    return "about "
        + (time.toMinutes() < 2
            ? time.toSeconds() + " s"
            : time.plusSeconds(30).toMinutes() + " min");
  }

  @Override
  public synchronized void close() {
    if (replacesLog && !timer.isShutdown()) {
      err.print(ERASE_LINE);
    }
    timer.shutdownNow();
  }
}
