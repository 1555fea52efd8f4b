package io.rvi.bench.load;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.HdrHistogram.HistogramLogWriter;

/**
 * Collects a load's intervals as an HdrHistogram interval log. The log stays in memory, where a few
 * hundred intervals take under a megabyte, so that a busy disk cannot delay the harness.
 * Thread-safe.
 *
 * <p>The log's clock advances only with the intervals, so it leaves out lead-ins and breaks.
 */
public final class IntervalLogBuffer {
  private static final long NS_PER_MS = 1_000_000;

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final HistogramLogWriter writer =
      new HistogramLogWriter(new PrintStream(bytes, true, StandardCharsets.US_ASCII));
  private final Duration deadline;
  private long startEpochMs;
  private long lengthNs;

  /** Creates an empty log, in which an operation that never ended has the given time. */
  public IntervalLogBuffer(Duration deadline) {
    this.deadline = deadline;
  }

  /** Writes the header. Call it once, when the load starts. */
  public synchronized void begin(long epochMs) {
    startEpochMs = epochMs;
    writer.outputComment(
        "[Values: nanoseconds; timed from the intended start; by the interval in which they were"
            + " due; measured time only]");
    writer.outputLogFormatVersion();
    writer.outputStartTime(epochMs);
    writer.setBaseTime(epochMs);
    writer.outputLegend();
  }

  /** Appends a closed interval. */
  public synchronized void add(LoadInterval interval) {
    long fromMs = startEpochMs + lengthNs / NS_PER_MS;
    lengthNs += interval.untilNs() - interval.fromNs();
    long untilMs = startEpochMs + lengthNs / NS_PER_MS;
    interval
        .byTag(deadline.toNanos())
        .forEach(
            (tag, histogram) -> {
              histogram.setTag(tag);
              histogram.setStartTimeStamp(fromMs);
              histogram.setEndTimeStamp(untilMs);
              writer.outputIntervalHistogram(histogram);
            });
  }

  /** Whether no interval has been added. */
  public synchronized boolean isEmpty() {
    return lengthNs == 0;
  }

  /** Writes the log so far, replacing any existing file. */
  public synchronized void write(Path file) throws IOException {
    Files.write(file, bytes.toByteArray());
  }
}
