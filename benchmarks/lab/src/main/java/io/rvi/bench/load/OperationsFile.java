package io.rvi.bench.load;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.zip.GZIPOutputStream;

/** Writes every operation of a load as a line of a gzipped CSV file: what all figures come from. */
public final class OperationsFile {
  private OperationsFile() {}

  /**
   * Writes the file. Columns, in nanoseconds: from the intended start of the operation before (of
   * the first one: from the begin of the load) to that of this one; from that to the actual start;
   * from the intended start to the end, empty where there was none. Times since the begin of the
   * load would say the same in nearly twice the bytes.
   *
   * @param operations of the load
   * @param file where; replaced when it exists
   * @throws IOException when it can't be written
   */
  public static void write(OperationLog operations, Path file) throws IOException {
    try (Writer out =
        new BufferedWriter(
            new OutputStreamWriter(
                new GZIPOutputStream(Files.newOutputStream(file)), StandardCharsets.US_ASCII))) {
      out.write("after_last_ns,late_ns,response_ns,outcome\n");
      long lastNs = 0;
      for (int i = 0; i < operations.size(); i++) {
        Outcome outcome = operations.outcome(i);
        out.write(Long.toString(operations.intendedNs(i) - lastNs));
        out.write(',');
        out.write(Long.toString(operations.latenessNs(i)));
        out.write(',');
        out.write(outcome == Outcome.TIMED_OUT ? "" : Long.toString(operations.responseNs(i)));
        out.write(',');
        out.write(outcome.name().toLowerCase(Locale.ROOT));
        out.write('\n');
        lastNs = operations.intendedNs(i);
      }
    }
  }
}
