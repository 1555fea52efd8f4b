package io.rvi.bench.jmh;

import io.rvi.api.Flush;
import io.rvi.bench.config.FlushChoices;
import io.rvi.bench.config.Grid;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.run.Skip;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns the parameter values of one fork into its cells. */
public final class ForkCells {
  /** The separator in a list value. With commas, JMH would run each element in a separate fork. */
  public static final String AND = "+";

  private ForkCells() {}

  public static List<String> split(String list) {
    return Stream.of(list.split(Pattern.quote(AND), -1)).distinct().toList();
  }

  /** Returns the cells that one fork of {@link LatencyByReplicas} measures. */
  static List<Cell> measured(Map<String, String> params) {
    String benchmark = LatencyByReplicas.class.getSimpleName();
    List<Cell> asked = asked(params);
    List<Cell> cells =
        asked.stream()
            .filter(cell -> BenchmarkSkips.of(benchmark, params, cell).isEmpty())
            .toList();
    if (cells.isEmpty()) {
      throw new IllegalArgumentException(
          Skip.errors(BenchmarkSkips.of(benchmark, params, asked.get(0)).stream().toList()).get(0));
    }
    return cells;
  }

  /** Returns every cell that the parameters name, including those that must be skipped. */
  public static List<Cell> asked(Map<String, String> params) {
    UnaryOperator<String> value = name -> Objects.requireNonNull(params.get(name), name);
    boolean isPaired = params.containsKey(Combination.BACKENDS);
    List<Integer> counts =
        split(value.apply(isPaired ? Combination.REPLICA_COUNTS : "replicas")).stream()
            .map(Integer::valueOf)
            .toList();
    List<Cell> cells = new ArrayList<>();
    for (String flush : split(value.apply(Combination.FLUSH))) {
      for (int count : counts) {
        for (String backend : split(value.apply(isPaired ? Combination.BACKENDS : "backend"))) {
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
    return isPaired ? deployed(cells, split(value.apply(Combination.DEPLOYMENTS))) : cells;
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
