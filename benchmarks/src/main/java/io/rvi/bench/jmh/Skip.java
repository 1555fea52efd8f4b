package io.rvi.bench.jmh;

import io.rvi.api.Consistency;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.config.Misfit;
import io.rvi.bench.config.WorkloadKeys;
import io.rvi.bench.experiment.outage.OutageEvents;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.run.Experiments;
import io.rvi.spi.Capability;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The reason why a benchmark cannot measure a cell. As in a run, such a cell is left out.
 *
 * @param subject the backend or benchmark that cannot do the work
 */
public record Skip(String subject, String work, String reason) {
  /**
   * Returns why a benchmark, given by its simple name, cannot measure a cell, or empty if it can.
   */
  public static Optional<Skip> of(String benchmark, Map<String, String> params, Cell cell) {
    BackendSupport support = BackendSupport.of(cell.backend());
    String topology = "topology=" + cell.topology().name().toLowerCase(Locale.ROOT);
    String flush = "flush=" + CommonSettings.FLUSH.type().writer().apply(cell.flush());
    return ofLoad(benchmark, params)
        .or(() -> ofBackend(cell, topology, support.lacks(cell.topology())))
        .or(() -> ofBackend(cell, benchmark, lacksExperiment(benchmark, support)))
        .or(() -> ofBackend(cell, flush, support.lacks(cell.flush())))
        .or(() -> ofSettings(cell, support))
        .or(() -> ofReads(params, cell, support))
        .or(() -> ofEvent(params, cell, topology));
  }

  private static Optional<Skip> ofBackend(Cell cell, String work, Optional<String> reason) {
    return reason.map(why -> new Skip(cell.backend(), work, why));
  }

  private static Optional<String> lacksExperiment(String benchmark, BackendSupport support) {
    return Experiments.all().stream()
        .filter(one -> one.benchmarks().contains(benchmark))
        .flatMap(one -> support.lacksExperiment(one.name()).stream())
        .findFirst();
  }

  private static Optional<Skip> ofSettings(Cell cell, BackendSupport support) {
    Settings settings = Settings.resolve(support.backend().settings(), cell.settings());
    return Misfit.of(support.backend(), settings, cell.replicas(), cell.recordBytes())
        .map(misfit -> new Skip(cell.backend(), misfit.work(), misfit.reason()));
  }

  private static Optional<Skip> ofReads(
      Map<String, String> params, Cell cell, BackendSupport support) {
    if (!Consistency.LINEARIZABLE.name().equals(params.get("consistency"))
        || support.backend().capabilities().contains(Capability.LINEARIZABLE_READS)) {
      return Optional.empty();
    }
    return Optional.of(
        new Skip(
            cell.backend(),
            "consistency=LINEARIZABLE",
            "it has no linearizable reads; use -p consistency=COMMITTED"));
  }

  private static Optional<Skip> ofEvent(Map<String, String> params, Cell cell, String topology) {
    String event = params.get("event");
    if (event == null || OutageEvents.appliesTo(OutageEvent.valueOf(event), cell)) {
      return Optional.empty();
    }
    String reason =
        "%s cannot happen with replicas=%d and %s; change one"
            .formatted(event, cell.replicas(), topology);
    return Optional.of(new Skip(cell.backend(), "event=" + event, reason));
  }

  private static Optional<Skip> ofLoad(String benchmark, Map<String, String> params) {
    int partitions = Integer.parseInt(params.getOrDefault("partitions", "1"));
    int producers = Integer.parseInt(params.getOrDefault("producers", "1"));
    int consumers = Integer.parseInt(params.getOrDefault("consumers", "0"));
    if (consumers > partitions) {
      String reason = WorkloadKeys.tooManyConsumers(consumers, partitions);
      return Optional.of(new Skip(benchmark, "consumers=" + consumers, reason));
    }
    String operation = params.getOrDefault("operation", "append");
    if (!operation.equals("append") && (partitions > 1 || producers > 1 || consumers > 0)) {
      String reason =
          "partitions, producers and consumers apply only to append; with consumers, it also"
              + " reports when records become visible";
      return Optional.of(new Skip(benchmark, "operation=" + operation, reason));
    }
    return Optional.empty();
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
