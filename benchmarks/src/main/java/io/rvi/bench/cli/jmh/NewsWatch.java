package io.rvi.bench.cli.jmh;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Owns the file to which forks append their time left, and passes each on once, in order. */
final class NewsWatch implements AutoCloseable {
  private static final long BETWEEN_READS_MS = 250;

  private final Path file;
  private final Consumer<Duration> listener;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          work -> {
            Thread thread = new Thread(work, "fork-news");
            thread.setDaemon(true);
            return thread;
          });

  /** The bytes in [0, passed) are whole lines that the listener has had. */
  private int passed;

  NewsWatch(Consumer<Duration> listener) throws IOException {
    this.listener = listener;
    file = Files.createTempFile("rvi-jmh-news", ".txt");
    // An interrupted command never closes the watch.
    file.toFile().deleteOnExit();
    var unused =
        timer.scheduleWithFixedDelay(
            this::read, BETWEEN_READS_MS, BETWEEN_READS_MS, TimeUnit.MILLISECONDS);
  }

  Path file() {
    return file;
  }

  /** Passes on the lines that have been completed since the last call. */
  synchronized void read() {
    byte[] all;
    try {
      all = Files.size(file) > passed ? Files.readAllBytes(file) : new byte[0];
    } catch (IOException removed) {
      // The progress line keeps its earlier estimate.
      return;
    }
    for (int end = passed; end < all.length; end++) {
      if (all[end] == '\n') {
        String line = new String(all, passed, end - passed, StandardCharsets.UTF_8);
        passed = end + 1;
        listener.accept(Duration.parse(line));
      }
    }
  }

  @Override
  public void close() {
    timer.shutdown();
    read();
  }
}
