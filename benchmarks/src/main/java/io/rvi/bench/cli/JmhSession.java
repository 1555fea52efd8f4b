package io.rvi.bench.cli;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Workload.Layout;
import io.rvi.bench.internal.fleet.Fleet;
import io.rvi.bench.internal.trial.LostRecordsException;
import io.rvi.bench.jmh.JmhCell;
import io.rvi.bench.result.BundleWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.openjdk.jmh.runner.RunnerException;

/** The part of a run that JMH drives: its JSON and log are raw files of the cell. */
final class JmhSession {
  private final BundleWriter writer;
  private final JmhCell jmh;

  /**
   * A session.
   *
   * @param writer the bundle
   * @param work where clusters keep their data
   * @param forks as for {@link JmhCell}
   */
  JmhSession(BundleWriter writer, Path work, int forks, Duration warmUpMax) {
    this.writer = writer;
    this.jmh = new JmhCell(work, forks, warmUpMax);
    // JMH's lock keeps two of its runs apart on a host; ours share neither ports nor directories.
    System.setProperty("jmh.ignoreLock", "true");
  }

  /**
   * Runs JMH on some cells.
   *
   * @throws CliException when a benchmark failed: the figures are not all there
   * @throws HostWatch.Lost instead, if a host was lost
   */
  void run(List<Cell> cells, Layout layout, RunProgress progress, HostWatch watch)
      throws IOException {
    for (Cell cell : cells) {
      String place = String.format(Locale.ROOT, "%s/f%02d/", cell.name(), 0);
      Path log = writer.raw(place + "jmh.log");
      Path json = writer.raw(place + "jmh.json");
      progress.doing("[jmh] " + cell.name());
      try {
        String score = jmh.run(cell, layout, json, log);
        requireHosts(watch, json);
        progress.say("[jmh] " + cell.name() + ": append, closed loop, " + score);
      } catch (RunnerException e) {
        requireHosts(watch, json);
        throw new CliException(
            LostRecordsException.isIn(e) ? ExitCode.SAFETY : ExitCode.RUN_INVALID,
            "jmh: " + cell.name() + " failed (" + e.getMessage() + "); see " + log);
      }
    }
  }

  /** A fork has its own leases, and may have noticed a silent host before this process did. */
  private static void requireHosts(HostWatch watch, Path json) throws IOException {
    if (Fleet.current().probeLost().isPresent()) {
      Files.deleteIfExists(json);
      watch.requireConnected();
    }
  }
}
