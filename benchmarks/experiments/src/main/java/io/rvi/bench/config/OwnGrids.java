package io.rvi.bench.config;

import io.rvi.api.Flush;
import io.rvi.bench.internal.engine.Experiment;
import io.rvi.bench.internal.engine.Experiments;
import io.rvi.bench.internal.experiments.durability.DurabilityExperiment;
import io.rvi.bench.internal.experiments.latency.LatencyExperiment;
import io.rvi.bench.internal.experiments.outage.OutageExperiment;
import io.rvi.bench.internal.experiments.rate.RateExperiment;
import io.rvi.bench.internal.experiments.slow.SlowExperiment;
import io.rvi.bench.internal.experiments.tolerance.ToleranceExperiment;
import io.rvi.bench.lab.fault.FaultSchedule;
import io.rvi.spi.Setting;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Combines the run's grid with the replica counts and flush classes of single experiments. */
final class OwnGrids {
  private static final Map<Class<? extends Experiment>, Setting<List<Integer>>> REPLICAS =
      Map.of(
          SlowExperiment.class,
          SlowExperiment.REPLICAS,
          RateExperiment.class,
          RateExperiment.REPLICAS,
          DurabilityExperiment.class,
          DurabilityExperiment.REPLICAS);

  private OwnGrids() {}

  /**
   * Narrows a preset's slow-follower, rate and durability experiments to those of the run's replica
   * counts that are at least three. If the user set {@code flush}, the durability experiment is
   * also narrowed to its values.
   */
  static void follow(ConfigLayers layers, List<Integer> replicas) {
    List<Integer> counts = replicas.stream().filter(count -> count >= 3).toList();
    Stream.of(SlowExperiment.REPLICAS, RateExperiment.REPLICAS, DurabilityExperiment.REPLICAS)
        .forEach(key -> layers.narrow(key, counts));
    if (layers.isUsers(RunKeys.FLUSH)) {
      layers.narrow(DurabilityExperiment.FLUSH, layers.value(RunKeys.FLUSH));
    }
  }

  static List<Integer> clusterSizes(ConfigLayers layers, Grid grid, FaultSchedule faults) {
    Set<Integer> counts = new TreeSet<>();
    REPLICAS.forEach(
        (experiment, key) ->
            counts.addAll(selects(layers, experiment) ? layers.value(key) : List.of()));
    if (counts.isEmpty()
        || !faults.length().isZero()
        || Stream.of(LatencyExperiment.class, ToleranceExperiment.class, OutageExperiment.class)
            .anyMatch(experiment -> selects(layers, experiment))) {
      counts.addAll(grid.replicas());
    }
    return List.copyOf(counts);
  }

  static List<Flush> flushes(ConfigLayers layers, Grid grid) {
    Set<Flush> flushes = new TreeSet<>(grid.flushes());
    if (selects(layers, DurabilityExperiment.class)) {
      flushes.addAll(layers.value(DurabilityExperiment.FLUSH));
    }
    return List.copyOf(flushes);
  }

  static boolean selects(ConfigLayers layers, Class<? extends Experiment> experiment) {
    return Experiments.all().stream()
        .filter(experiment::isInstance)
        .map(Experiment::name)
        .anyMatch(layers.value(Experiments.KEY)::contains);
  }
}
