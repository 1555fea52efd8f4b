package io.rvi.bench.run;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.config.Misfit;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.plan.Cell;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Settings;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The reason why a run or a JMH command leaves some work out. Each factory returns empty if the
 * work can be done.
 *
 * @param subject the backend or benchmark that cannot do the work
 */
public record Skip(String subject, String work, String reason) {

  public static Optional<Skip> of(
      String backend, String work, Function<BackendSupport, Optional<String>> reason) {
    return reason.apply(BackendSupport.of(backend)).map(why -> new Skip(backend, work, why));
  }

  public static Optional<Skip> ofTopology(String backend, Topology topology, boolean isInOneJvm) {
    String work = "topology=" + topology.name().toLowerCase(Locale.ROOT);
    return of(backend, work, support -> support.lacks(topology, isInOneJvm));
  }

  public static Optional<Skip> ofFlush(String backend, Flush flush) {
    String work = "flush=" + CommonSettings.FLUSH.type().writer().apply(flush);
    return of(backend, work, support -> support.lacks(flush));
  }

  /** Skips a cell that could commit no record. */
  public static Optional<Skip> ofMisfit(Cell cell) {
    LogBackend backend = Lab.backend(cell.backend());
    Settings settings = Settings.resolve(backend.settings(), cell.settings());
    return Misfit.of(backend, settings, cell.replicas(), cell.recordBytes())
        .map(misfit -> new Skip(cell.backend(), misfit.work(), misfit.reason()));
  }

  /** The warning of a command that measures other cells. */
  public String warning() {
    return subject + " skips " + work + ": " + reason;
  }

  /** The errors of a command that has nothing else to measure, with one line for each reason. */
  public static List<String> errors(List<Skip> skips) {
    return Groups.by(skips, skip -> List.of(skip.work, skip.reason)).stream()
        .map(
            same ->
                same.stream().map(Skip::subject).collect(Collectors.joining(" and "))
                    + (" cannot run " + same.get(0).work + ": " + same.get(0).reason))
        .toList();
  }
}
