package io.rvi.bench.jmh;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.engine.LogHeap;
import io.rvi.bench.internal.engine.RetainedLog;
import io.rvi.bench.internal.experiments.jmh.Combination;
import io.rvi.bench.result.BundleWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** Warns of open loops whose logs would fill this machine's disk. */
final class DataDirCheck {
  private DataDirCheck() {}

  /** Returns a warning for the first fork whose clusters would not fit on the disk together. */
  static Optional<String> warning(JmhOptions options, Selection selection) {
    for (BenchmarkListEntry entry : selection.entries()) {
      for (Combination one : Combinations.of(options, entry)) {
        Cell first = one.cells().get(0);
        if (ExpectedTime.number(one, "ratePerSecond") > 0 && !first.topology().isRemote()) {
          Optional<String> warning =
              warning(one, HeapCheck.heaps(options, entry, one).map(LogHeap::log).toList());
          if (warning.isPresent()) {
            return warning;
          }
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<String> warning(Combination one, List<RetainedLog> logs) {
    Path directory = Path.of(one.params().getOrDefault("dataDir", "")).toAbsolutePath();
    long free = BundleWriter.nearestExisting(directory).toFile().getUsableSpace();
    double needed = logs.stream().mapToDouble(log -> log.bytes() * log.load().replicas()).sum();
    if (needed <= free) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "%s would fill the disk: its replicas need about %.0f MiB, and %d MiB are free; %sset"
                + " -p dataDir=DIR to a larger disk, or lower recordBytes, ratePerSecond or seconds",
            one.name(),
            needed / (1 << 20),
            free >> 20,
            logs.stream().map(RetainedLog::remedy).max(String::compareTo).orElse("")));
  }
}
