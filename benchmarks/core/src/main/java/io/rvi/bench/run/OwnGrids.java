package io.rvi.bench.run;

import io.rvi.api.Flush;
import io.rvi.bench.config.ConfigLayers;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.fault.FaultSchedule;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Combines the run's grid with the replica counts and flush classes of single experiments. */
final class OwnGrids {
  private OwnGrids() {}

  /**
   * Narrows the counts that a preset gives single experiments to those of the run's replica counts
   * that are at least three. If the user set {@code flush}, their flush classes are also narrowed
   * to its values.
   */
  static void follow(ConfigLayers layers, List<Integer> replicas) {
    List<Integer> counts = replicas.stream().filter(count -> count >= 3).toList();
    for (Experiment one : Experiments.all()) {
      one.ownReplicas().ifPresent(key -> layers.narrow(key, counts));
      if (layers.isUsers(RunKeys.FLUSH)) {
        one.ownFlushes().ifPresent(key -> layers.narrow(key, layers.value(RunKeys.FLUSH)));
      }
    }
  }

  static List<Integer> clusterSizes(ConfigLayers layers, Grid grid, FaultSchedule faults) {
    Set<Integer> counts = new TreeSet<>();
    boolean usesGrid = !faults.length().isZero();
    for (Experiment one : Experiments.named(layers.value(Experiments.KEY))) {
      one.ownReplicas().map(layers::value).ifPresent(counts::addAll);
      usesGrid |= !one.replacedKeys().containsKey(RunKeys.REPLICAS.key());
    }
    if (usesGrid || counts.isEmpty()) {
      counts.addAll(grid.replicas());
    }
    return List.copyOf(counts);
  }

  static List<Flush> flushes(ConfigLayers layers, Grid grid) {
    Set<Flush> flushes = new TreeSet<>(grid.flushes());
    for (Experiment one : Experiments.named(layers.value(Experiments.KEY))) {
      one.ownFlushes().map(layers::value).ifPresent(flushes::addAll);
    }
    return List.copyOf(flushes);
  }
}
