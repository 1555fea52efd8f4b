package io.rvi.bench.cli.jmh;

import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.jmh.BenchmarkSkips;
import io.rvi.bench.jmh.FailuresTolerated;
import io.rvi.bench.jmh.ForkCells;
import io.rvi.bench.jmh.SaturationAgainstFloor;
import io.rvi.bench.plan.Cell;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;

/**
 * Crosses the selected benchmarks' parameters as JMH does, and leaves out the cells that must be
 * {@linkplain BenchmarkSkips skipped}.
 */
final class Combinations {

  private Combinations() {}

  /** Returns the combinations of which at least one cell can be measured. */
  static List<Combination> of(JmhOptions options, BenchmarkListEntry entry) {
    return asked(options, entry).stream()
        .map(
            one ->
                new Combination(
                    one.benchmark(),
                    one.params(),
                    one.cells().stream()
                        .filter(cell -> BenchmarkSkips.of(one.name(), one.params(), cell).isEmpty())
                        .toList(),
                    one.forks()))
        .filter(one -> !one.cells().isEmpty())
        .toList();
  }

  /** Counts the cells that were asked for, without listing them. */
  static double count(JmhOptions options, Selection selection) {
    double total = 0;
    for (BenchmarkListEntry entry : selection.entries()) {
      double cells = 1;
      for (Map.Entry<String, String[]> parameter : entry.getParams().orElse(Map.of()).entrySet()) {
        String name = parameter.getKey();
        boolean isJoined = JmhOptions.LISTS.containsKey(name) || name.equals(Combination.FLUSH);
        cells *=
            options.getParameter(name).orElse(List.of(parameter.getValue())).stream()
                .mapToInt(value -> isJoined ? ForkCells.split(value).size() : 1)
                .sum();
      }
      total += cells;
    }
    return total;
  }

  /** Returns every combination, with the cells that must be skipped. */
  static List<Combination> asked(JmhOptions options, BenchmarkListEntry entry) {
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
    if (options.isDefault() && Selection.is(entry, FailuresTolerated.class)) {
      return DefaultBenchmarks.counts(options, entry.getUsername(), all);
    }
    // With -f 0, the benchmark runs once in this JVM.
    int usual =
        options.isDefault()
            ? ShortestLoads.forksNeeded(options)
            : entry.getForks().orElse(Defaults.MEASUREMENT_FORKS);
    int forks = Math.max(1, options.getForkCount().orElse(usual));
    return all.stream()
        .map(
            params ->
                new Combination(entry.getUsername(), params, askedCells(entry, params), forks))
        .toList();
  }

  private static List<Cell> askedCells(BenchmarkListEntry entry, Map<String, String> params) {
    boolean saturates = entry.getUserClassQName().equals(SaturationAgainstFloor.class.getName());
    return ForkCells.asked(params).stream()
        .map(cell -> saturates ? SaturationAgainstFloor.withRetention(cell) : cell)
        .toList();
  }

  static Map<String, String> with(Map<String, String> params, String name, String value) {
    Map<String, String> more = new HashMap<>(params);
    more.put(name, value);
    return more;
  }
}
