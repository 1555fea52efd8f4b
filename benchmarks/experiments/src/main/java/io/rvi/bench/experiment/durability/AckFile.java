package io.rvi.bench.experiment.durability;

import io.rvi.bench.analysis.Audits;
import io.rvi.bench.history.AppendOutcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;

/** Reads the file in which a durability trial lists its acknowledged records. */
final class AckFile {
  /** The header line of the file. */
  public static final String HEADER = "sequence,served,on_disk";

  private AckFile() {}

  /**
   * Recounts the lost records from a file that {@code AckLedger} wrote.
   *
   * @return the number of acknowledged records that were lost
   * @throws IOException if the file cannot be read or is malformed
   */
  public static long lostOf(Path file) throws IOException {
    return lostSequences(file).size();
  }

  /**
   * Returns the seconds of lost writes, from the sending of the first lost record to the
   * acknowledgement of the last.
   *
   * @param file the file that {@code AckLedger} wrote
   * @param history the history of the same trial
   */
  public static double lostSeconds(Path file, Path history) throws IOException {
    Set<String> lost = lostSequences(file);
    LongSummaryStatistics timesNs = new LongSummaryStatistics();
    Audits.forEachAppend(
        history,
        append -> {
          if (append.outcome() == AppendOutcome.COMMITTED
              && lost.contains(Long.toString(append.sequence()))) {
            timesNs.accept(append.sentNs());
            timesNs.accept(append.endedNs());
          }
        });
    return timesNs.getCount() == 0 ? 0 : (timesNs.getMax() - timesNs.getMin()) / 1e9;
  }

  private static Set<String> lostSequences(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file, StandardCharsets.US_ASCII);
    if (lines.isEmpty() || !lines.get(0).equals(HEADER)) {
      throw new IOException("does not begin with " + HEADER);
    }
    Set<String> lost = new HashSet<>();
    Set<String> seen = new HashSet<>();
    for (String line : lines.subList(1, lines.size())) {
      String[] fields = line.split(",", -1);
      if (fields.length != 3 || !seen.add(fields[0])) {
        throw new IOException("a line is malformed or repeats a record: " + line);
      }
      boolean found = Boolean.parseBoolean(fields[1].isEmpty() ? fields[2] : fields[1]);
      if (!found) {
        lost.add(fields[0]);
      }
    }
    return lost;
  }
}
