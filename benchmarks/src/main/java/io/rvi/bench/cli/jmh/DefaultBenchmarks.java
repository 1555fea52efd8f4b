package io.rvi.bench.cli.jmh;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.config.Misfit;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.experiment.tolerance.StallTiming;
import io.rvi.bench.jmh.BenchmarkSkips;
import io.rvi.bench.jmh.ClusterParams;
import io.rvi.bench.jmh.FailuresTolerated;
import io.rvi.bench.jmh.ForkCells;
import io.rvi.bench.jmh.LatencyByReplicas;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Settings;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a command measures if it names no benchmark: the latency of each design, and the failures
 * that the same designs tolerate. The latency benchmark chooses the designs, and takes the options
 * and keys that shape a load.
 */
final class DefaultBenchmarks {
  static final String COUNTS = FailuresTolerated.class.getSimpleName();
  static final String LATENCY = LatencyByReplicas.class.getSimpleName();

  /** The flush classes if the user gives none. */
  static final String FLUSH = LatencyByReplicas.FLUSH;

  static final String RATE = "ratePerSecond";

  /** The replica counts if the user gives none. */
  private static final List<Integer> REPLICAS = List.of(1, 2, 3, 5);

  private DefaultBenchmarks() {}

  /**
   * Returns the default replica counts. One that is too small for a backend at every min ISR would
   * compare nothing, so it is left out, unless all are.
   */
  static List<String> replicas(Collection<String> backends, Collection<String> settings) {
    int fewest = backends.stream().mapToInt(one -> fewestReplicas(one, settings)).max().orElse(1);
    List<Integer> fitting = REPLICAS.stream().filter(count -> count >= fewest).toList();
    return (fitting.isEmpty() ? REPLICAS : fitting).stream().map(String::valueOf).toList();
  }

  private static int fewestReplicas(String name, Collection<String> settings) {
    LogBackend backend = Lab.backend(name);
    return settings.stream()
        .map(text -> Settings.resolve(backend.settings(), ClusterParams.settingsOf(name, text)))
        .mapToInt(resolved -> Misfit.minInSync(backend, resolved))
        .min()
        .orElse(1);
  }

  /**
   * Returns the forks of the failure benchmark that give each cell whose latency is measured its
   * counts. A count varies neither between forks, nor with the load or the flush class.
   *
   * @param crossed the failure benchmark's parameters, in which the flush classes are still joined
   */
  static List<Combination> counts(
      JmhOptions options, String benchmark, List<Map<String, String>> crossed) {
    List<Combination> all =
        crossed.stream()
            .flatMap(
                params -> count(benchmark, params, measured(options, params, crossed)).stream())
            .toList();
    return Groups.by(all, DefaultBenchmarks::place).stream().map(alike -> alike.get(0)).toList();
  }

  /** A backend without a min ISR has the same place in the table at each value of that setting. */
  private static List<Object> place(Combination one) {
    Map<String, String> others = new HashMap<>(one.params());
    others.remove(Combination.SETTINGS);
    return List.of(one.cells(), one.settingsBesideColumns(), others);
  }

  /**
   * Returns one trial for all flush classes. It runs without fsync if that class is among them,
   * because fsync could only help a cluster to survive.
   */
  private static Optional<Combination> count(
      String benchmark, Map<String, String> params, Set<Cell> measured) {
    Predicate<Cell> isSkipped = cell -> BenchmarkSkips.of(COUNTS, params, cell).isPresent();
    List<Cell> cells =
        ForkCells.asked(params).stream()
            .filter(measured::contains)
            .sorted(
                Comparator.<Cell, Boolean>comparing(isSkipped::test)
                    .thenComparing(cell -> cell.flush() != Flush.NONE))
            .toList();
    if (cells.isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> own = new HashMap<>(params);
    own.put(Combination.FLUSH, CommonSettings.FLUSH.type().writer().apply(cells.get(0).flush()));
    own.put(RATE, Integer.toString(StallTiming.COUNTING_RATE_PER_SECOND));
    return Optional.of(new Combination(benchmark, own, cells, 1));
  }

  private static Set<Cell> measured(
      JmhOptions options, Map<String, String> params, List<Map<String, String>> crossed) {
    Map<String, String> paired = new HashMap<>(params);
    JmhOptions.LISTS.forEach(
        (list, each) -> paired.put(list, joined(crossed.stream().map(one -> one.get(each)))));
    paired.put(
        Combination.DEPLOYMENTS,
        joined(options.getParameter(Combination.DEPLOYMENTS).get().stream()));
    return Set.copyOf(ForkCells.asked(paired));
  }

  /** Whether a combination is one of the {@link #counts}. */
  static boolean isCount(JmhOptions options, Combination one) {
    return options.isDefault() && !one.isPaired();
  }

  static String joined(Stream<String> values) {
    return values.distinct().collect(Collectors.joining(ForkCells.AND));
  }
}
