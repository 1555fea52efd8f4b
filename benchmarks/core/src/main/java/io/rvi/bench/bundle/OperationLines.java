package io.rvi.bench.bundle;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;

/** Reads a raw file of operations line by line. It deliberately shares no code with the writer. */
public final class OperationLines {
  private static final String HEADER = "after_last_ns,late_ns,response_ns,outcome";

  /** The header in older bundles, where every time is relative to the start of the load. */
  private static final String EARLIER_HEADER = "intended_ns,sent_ns,ended_ns,outcome";

  /** The end time of an operation that never completed. */
  static final long NOT_ENDED = -1;

  private OperationLines() {}

  /**
   * One operation. Times are nanoseconds since the start of the load.
   *
   * @param endedNs {@link #NOT_ENDED} if the operation never completed
   */
  public record Line(long intendedNs, long sentNs, long endedNs, String outcome) {
    /** Whether the operation was acknowledged. */
    public boolean isCommitted() {
      return outcome.equals("committed");
    }
  }

  /**
   * Passes every line to the consumer, in file order.
   *
   * @throws IOException if the file cannot be read or a line is malformed
   */
  public static void read(Path file, Consumer<Line> each) throws IOException {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                new GZIPInputStream(Files.newInputStream(file), 1 << 16),
                StandardCharsets.US_ASCII))) {
      String header = lines.readLine();
      boolean isEarlier = EARLIER_HEADER.equals(header);
      if (!isEarlier && !HEADER.equals(header)) {
        throw new IOException("does not begin with " + HEADER);
      }
      long lastNs = 0;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        int late = line.indexOf(',') + 1;
        int response = line.indexOf(',', late) + 1;
        int outcome = line.indexOf(',', response) + 1;
        if (response == 0 || outcome == 0 || line.indexOf(',', outcome) >= 0) {
          throw new IOException("a line is not of the form " + header + ": " + line);
        }
        long intendedNs = lastNs + number(line, 0, late);
        long sinceNs = isEarlier ? 0 : intendedNs;
        long endedNs =
            outcome == response + 1 ? NOT_ENDED : sinceNs + number(line, response, outcome);
        long sentNs = sinceNs + number(line, late, response);
        each.accept(new Line(intendedNs, sentNs, endedNs, line.substring(outcome)));
        lastNs = isEarlier ? 0 : intendedNs;
      }
    }
  }

  private static long number(String line, int field, int next) throws IOException {
    try {
      return Long.parseLong(line, field, next - 1, 10);
    } catch (NumberFormatException e) {
      throw new IOException("not a number: " + line.substring(field, next - 1), e);
    }
  }
}
