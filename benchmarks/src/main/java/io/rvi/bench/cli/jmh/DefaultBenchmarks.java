package io.rvi.bench.cli.jmh;

import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.jmh.FailuresTolerated;
import io.rvi.bench.jmh.ForkCells;
import io.rvi.bench.jmh.LatencyByReplicas;
import io.rvi.bench.plan.Cell;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

  private DefaultBenchmarks() {}

  /**
   * Returns one fork of the failure benchmark for each cell whose latency is measured. A count does
   * not vary between forks.
   *
   * @param crossed the failure benchmark's parameters, in which the flush classes are still joined
   */
  static List<Combination> counts(
      JmhOptions options, String benchmark, List<Map<String, String>> crossed) {
    return crossed.stream()
        .flatMap(
            params -> {
              Set<Cell> measured = measured(options, params, crossed);
              return ForkCells.split(params.getOrDefault(Combination.FLUSH, "")).stream()
                  .map(flush -> Combinations.with(params, Combination.FLUSH, flush))
                  .map(one -> new Combination(benchmark, one, ForkCells.asked(one), 1))
                  .filter(one -> measured.containsAll(one.cells()));
            })
        .toList();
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

  static String joined(Stream<String> values) {
    return values.distinct().collect(Collectors.joining(ForkCells.AND));
  }
}
