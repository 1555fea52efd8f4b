package io.rvi.bench.jmh;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.experiments.jmh.Combination;
import io.rvi.bench.lab.Topology;
import io.rvi.spi.SettingType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;

/** Computes all combinations of the selected benchmarks' parameters, as JMH will. */
final class Combinations {

  private Combinations() {}

  static List<Combination> of(JmhOptions options, Selection selection) {
    return selection.entries().stream().flatMap(entry -> of(options, entry).stream()).toList();
  }

  /** Returns the names of the parameters whose values differ from the benchmark's defaults. */
  static List<String> changedParameters(JmhOptions options, Selection selection) {
    Set<String> changed = new TreeSet<>();
    for (BenchmarkListEntry entry : selection.entries()) {
      entry
          .getParams()
          .orElse(Map.of())
          .forEach(
              (name, defaults) -> {
                Collection<String> values = options.getParameter(name).orElse(List.of(defaults));
                if (!List.copyOf(values).equals(List.of(defaults))) {
                  changed.add(name);
                }
              });
    }
    changed.removeAll(Combination.LOCATIONS);
    return List.copyOf(changed);
  }

  static List<Combination> of(JmhOptions options, BenchmarkListEntry entry) {
    List<Map<String, String>> all = List.of(Map.of());
    for (Map.Entry<String, String[]> parameter :
        new TreeMap<>(entry.getParams().orElse(Map.of())).entrySet()) {
      String name = parameter.getKey();
      Collection<String> values = options.getParameter(name).orElse(List.of(parameter.getValue()));
      if (values.size() > 1 || !Combination.LOCATIONS.contains(name)) {
        all =
            all.stream()
                .flatMap(some -> values.stream().map(value -> with(some, name, value)))
                .toList();
      }
    }
    // With -f 0, the benchmark runs once in this JVM.
    int forks =
        Math.max(
            1, options.getForkCount().orElse(entry.getForks().orElse(Defaults.MEASUREMENT_FORKS)));
    return all.stream()
        .map(params -> new Combination(entry.getUsername(), params, cells(params), forks))
        .toList();
  }

  private static Map<String, String> with(Map<String, String> params, String name, String value) {
    Map<String, String> more = new HashMap<>(params);
    more.put(name, value);
    return more;
  }

  /** Returns the cells that one fork measures. */
  static List<Cell> cells(Map<String, String> params) {
    UnaryOperator<String> value = name -> Objects.requireNonNull(params.get(name), name);
    boolean isPaired = params.containsKey(Combination.BACKENDS);
    List<Integer> counts =
        LatencyByReplicas.split(value.apply(isPaired ? Combination.REPLICA_COUNTS : "replicas"))
            .stream()
            .map(Integer::valueOf)
            .toList();
    List<Cell> cells = new ArrayList<>();
    for (String flush : LatencyByReplicas.split(value.apply(Combination.FLUSH))) {
      for (int count : counts) {
        for (String backend :
            LatencyByReplicas.split(value.apply(isPaired ? Combination.BACKENDS : "backend"))) {
          Map<String, String> settings = ClusterParams.settingsOf(backend, value.apply("settings"));
          cells.add(
              new Cell(
                  backend,
                  count,
                  SettingType.oneOf(Flush.class).parse(flush),
                  Integer.parseInt(value.apply("recordBytes")),
                  SettingType.oneOf(Topology.class).parse(value.apply("topology")),
                  fitted(settings, count, Collections.max(counts)),
                  false));
        }
      }
    }
    return cells;
  }

  /**
   * Adapts the settings to one of a fork's replica counts. As in Kafka, min ISR is capped at the
   * replica count, so that a comparison of replica counts can start at one replica. If min ISR
   * exceeds even the largest count, it is left unchanged and is rejected later.
   */
  static Map<String, String> fitted(Map<String, String> settings, int count, int largestCount) {
    Map<String, String> fitted = new TreeMap<>(settings);
    fitted.computeIfPresent(
        Cell.MIN_IN_SYNC,
        (key, text) -> {
          int wanted = SettingType.INT.parse(text);
          return count < wanted && wanted <= largestCount ? Integer.toString(count) : text;
        });
    return fitted;
  }
}
