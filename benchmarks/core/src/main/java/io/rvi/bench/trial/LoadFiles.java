package io.rvi.bench.trial;

import io.rvi.bench.finding.RawFiles;
import io.rvi.bench.load.IntervalLog;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.OperationsFile;
import io.rvi.bench.plan.Step;
import java.io.IOException;
import java.util.List;

/**
 * Writes the operations of an open loop to two raw files: an HdrHistogram interval log, and a CSV
 * file with one row per operation.
 *
 * @param load the results of the operations
 * @param startEpochMs the wall-clock time at which the load began
 */
public record LoadFiles(LoadResult load, long startEpochMs) {

  /** Writes both files; {@code eventsNs} are the times of faults since the start of the load. */
  public void write(RawFiles raw, Step step, String name, List<Long> eventsNs) throws IOException {
    write(file -> raw.file(step, file), name, eventsNs);
  }

  void write(LoadWatch.Place files, String name, List<Long> eventsNs) throws IOException {
    new IntervalLog(load.operations(), "write", startEpochMs, eventsNs)
        .write(files.file(name + ".hlog"));
    OperationsFile.write(load.operations(), files.file(name + ".csv.gz"));
  }
}
