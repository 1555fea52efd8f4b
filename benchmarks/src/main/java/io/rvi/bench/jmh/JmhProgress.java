package io.rvi.bench.jmh;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Says how long JMH will take, and then that it is still running: a warm-up prints nothing. */
final class JmhProgress implements AutoCloseable {

  static final Duration PERIOD = Duration.ofSeconds(25);

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  JmhProgress(Consumer<String> lines, Duration expected, Duration period) {
    long startNs = System.nanoTime();
    lines.accept("# Expected duration: " + about(expected) + " on two idle cores");
    Runnable say =
        () -> {
          long seconds = Duration.ofNanos(System.nanoTime() - startNs).toSeconds();
          // JMH leaves the line of the running iteration open.
          lines.accept(
              String.format(
                  Locale.ROOT,
                  "%n# Running for %d:%02d of %s",
                  seconds / 60,
                  seconds % 60,
                  about(expected)));
        };
    var unused =
        timer.scheduleAtFixedRate(say, period.toMillis(), period.toMillis(), TimeUnit.MILLISECONDS);
  }

  private static String about(Duration time) {
    return "about "
        + (time.toMinutes() < 2
            ? time.toSeconds() + " s"
            : time.plusSeconds(30).toMinutes() + " min");
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
