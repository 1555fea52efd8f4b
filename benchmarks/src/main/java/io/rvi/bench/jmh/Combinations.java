package io.rvi.bench.jmh;

import io.rvi.api.Flush;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.internal.FlushChoices;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.experiments.jmh.Combination;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;

/**
 * Crosses the selected benchmarks' parameters as JMH does, and leaves out the cells that must be
 * {@linkplain Skip skipped}.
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
                        .filter(cell -> Skip.of(one.name(), one.params(), cell).isEmpty())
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
                .mapToInt(value -> isJoined ? LatencyByReplicas.split(value).size() : 1)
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
    // With -f 0, the benchmark runs once in this JVM.
    int forks =
        Math.max(
            1, options.getForkCount().orElse(entry.getForks().orElse(Defaults.MEASUREMENT_FORKS)));
    return all.stream()
        .map(
            params ->
                new Combination(entry.getUsername(), params, askedCells(entry, params), forks))
        .toList();
  }

  private static List<Cell> askedCells(BenchmarkListEntry entry, Map<String, String> params) {
    boolean saturates = entry.getUserClassQName().equals(SaturationAgainstFloor.class.getName());
    return askedCells(params).stream()
        .map(cell -> saturates ? SaturationAgainstFloor.withRetention(cell) : cell)
        .toList();
  }

  private static Map<String, String> with(Map<String, String> params, String name, String value) {
    Map<String, String> more = new HashMap<>(params);
    more.put(name, value);
    return more;
  }

  /** Returns the cells that one fork of {@link LatencyByReplicas} measures. */
  static List<Cell> cells(Map<String, String> params) {
    String benchmark = LatencyByReplicas.class.getSimpleName();
    List<Cell> asked = askedCells(params);
    List<Cell> cells =
        asked.stream().filter(cell -> Skip.of(benchmark, params, cell).isEmpty()).toList();
    if (cells.isEmpty()) {
      throw new IllegalArgumentException(
          Skip.errors(Skip.of(benchmark, params, asked.get(0)).stream().toList()).get(0));
    }
    return cells;
  }

  private static List<Cell> askedCells(Map<String, String> params) {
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
                  settings,
                  false));
        }
      }
    }
    return isPaired
        ? deployed(cells, LatencyByReplicas.split(value.apply(Combination.DEPLOYMENTS)))
        : cells;
  }

  private static List<Cell> deployed(List<Cell> cells, List<String> choices) {
    Function<Cell, Grid.Point> point =
        cell -> new Grid.Point(cell.backend(), cell.replicas(), cell.flush());
    Map<String, Settings> settings = new HashMap<>();
    cells.forEach(
        cell ->
            settings.put(
                cell.backend(),
                Settings.resolve(Lab.backend(cell.backend()).settings(), cell.settings())));
    List<Grid.Point> chosen =
        FlushChoices.among(
            choices,
            cells.stream().map(point).toList(),
            backend -> Objects.requireNonNull(settings.get(backend)));
    return cells.stream().filter(cell -> chosen.contains(point.apply(cell))).toList();
  }
}
