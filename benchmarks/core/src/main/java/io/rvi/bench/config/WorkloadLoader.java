package io.rvi.bench.config;

import io.rvi.bench.config.GivenValues.Sourced;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.plan.Loads;
import io.rvi.spi.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Applies a workload file to a configuration. It overrides the preset, but not the user's keys.
 *
 * @param target adds values to {@code layers}
 */
record WorkloadLoader(ConfigLayers layers, Consumer<Map<String, Sourced>> target) {
  /** Applies the file, if there is one, and returns the fields that do not take full effect. */
  List<Deviation> load(ConfigLayers.Command command, Problems problems) {
    Map<Setting<?>, String> overridden = command.overridden();
    String path = layers.value(WorkloadKeys.FILE);
    if (path.equalsIgnoreCase(WorkloadKeys.NO_FILE)) {
      return List.of();
    }
    // If JMH parameters set the partition count, do not limit the consumers here. The JMH command
    // compares the two counts later.
    int partitions =
        overridden.containsKey(WorkloadKeys.PARTITIONS)
            ? Integer.MAX_VALUE
            : layers.value(WorkloadKeys.PARTITIONS);
    boolean isLimited = command.recordsEveryAppend().test(layers);
    try {
      WorkloadFile workload =
          new WorkloadFile(
              ConfigFile.read(Path.of(layers.expand(path))),
              key ->
                  Optional.ofNullable(
                      overridden.getOrDefault(key, layers.isUsers(key) ? key.key() : null)),
              partitions,
              isLimited ? Loads.RECORDED_RATE_MAX : (int) Arrivals.RATE_MAX,
              problems);
      target.accept(workload.values());
      if (isLimited) {
        workload.shorten(
            layers.value(RunKeys.RATE_PER_SECOND),
            layers.value(RunKeys.WARMUP),
            layers.value(RunKeys.DURATION));
        target.accept(workload.values());
      }
      return workload.deviations();
    } catch (ConfigException e) {
      e.problems().forEach(problem -> problems.add(layers.at(WorkloadKeys.FILE.key()) + problem));
      return List.of();
    }
  }
}
