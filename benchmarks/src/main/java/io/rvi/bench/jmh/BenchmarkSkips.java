package io.rvi.bench.jmh;

import io.rvi.api.Consistency;
import io.rvi.bench.config.WorkloadKeys;
import io.rvi.bench.experiment.outage.OutageEvents;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.Skip;
import io.rvi.spi.Capability;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Decides which cells a benchmark leaves out: those that a run would, and some of its own. */
public final class BenchmarkSkips {
  private BenchmarkSkips() {}

  /**
   * Returns why a benchmark, given by its simple name, cannot measure a cell, or empty if it can.
   */
  public static Optional<Skip> of(String benchmark, Map<String, String> params, Cell cell) {
    return ofLoad(benchmark, params)
        .or(() -> Skip.ofTopology(cell.backend(), cell.topology(), /* isInOneJvm= */ false))
        .or(
            () ->
                Skip.of(cell.backend(), benchmark, support -> lacksExperiment(benchmark, support)))
        .or(() -> Skip.ofFlush(cell.backend(), cell.flush()))
        .or(() -> Skip.ofMisfit(cell))
        .or(() -> ofReads(params, cell))
        .or(() -> ofEvent(params, cell));
  }

  private static Optional<String> lacksExperiment(String benchmark, BackendSupport support) {
    return Experiments.all().stream()
        .filter(one -> one.benchmarks().contains(benchmark))
        .flatMap(one -> support.lacksExperiment(one.name()).stream())
        .findFirst();
  }

  private static Optional<Skip> ofReads(Map<String, String> params, Cell cell) {
    if (!Consistency.LINEARIZABLE.name().equals(params.get("consistency"))
        || Lab.backend(cell.backend()).capabilities().contains(Capability.LINEARIZABLE_READS)) {
      return Optional.empty();
    }
    return Optional.of(
        new Skip(
            cell.backend(),
            "consistency=LINEARIZABLE",
            "it has no linearizable reads; use -p consistency=COMMITTED"));
  }

  private static Optional<Skip> ofEvent(Map<String, String> params, Cell cell) {
    String event = params.get("event");
    if (event == null || OutageEvents.appliesTo(OutageEvent.valueOf(event), cell)) {
      return Optional.empty();
    }
    String reason =
        "%s cannot happen with replicas=%d and topology=%s; change one"
            .formatted(event, cell.replicas(), cell.topology().name().toLowerCase(Locale.ROOT));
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
}
