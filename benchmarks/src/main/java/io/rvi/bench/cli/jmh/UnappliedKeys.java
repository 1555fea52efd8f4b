package io.rvi.bench.cli.jmh;

import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.ConfigLayers;
import io.rvi.bench.config.FaultsKey;
import io.rvi.bench.config.JmhRequest;
import io.rvi.bench.config.JmhRequest.Benchmark;
import io.rvi.bench.config.OneJvm;
import io.rvi.bench.config.Problems;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.jmh.LatencyByReplicas;
import io.rvi.bench.jmh.OpenLoopLatency;
import io.rvi.bench.plan.Cell;
import io.rvi.spi.Setting;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Refuses the keys that would change what a selected benchmark measures, but that it cannot apply.
 * A warning would leave a table that answers another question than the file asks.
 */
final class UnappliedKeys {
  /** The keys that describe the clusters of a run, and that no benchmark reads. */
  private static final List<Setting<?>> ONLY_IN_RUNS =
      List.of(
          RunKeys.NODE_HEAP,
          RunKeys.OPTIMIZING_COMPILER,
          RunKeys.FLUSH_REPLICAS,
          RunKeys.ZOOKEEPER,
          OneJvm.KEY,
          FaultsKey.KEY);

  private static final Set<String> DELAY_LINKS =
      Set.of(DefaultBenchmarks.LATENCY, OpenLoopLatency.class.getSimpleName());

  private final ConfigLayers layers;
  private final JmhRequest request;
  private final Problems problems;

  private UnappliedKeys(ConfigLayers layers, JmhRequest request, Problems problems) {
    this.layers = layers;
    this.request = request;
    this.problems = problems;
  }

  static void refuse(ConfigLayers layers, JmhRequest request, Problems problems) {
    UnappliedKeys keys = new UnappliedKeys(layers, request, problems);
    for (Setting<?> key : ONLY_IN_RUNS) {
      if (keys.isChanged(key)) {
        problems.add(layers.at(key) + "JMH cannot apply it; remove the key, or use \"rvi run\"");
      }
    }
    if (keys.isChanged(CellKeys.MIN_IN_SYNC)) {
      problems.add(
          layers.at(CellKeys.MIN_IN_SYNC) + "JMH cannot apply it; write " + Cell.MIN_IN_SYNC);
    }
    if (layers.isUsers(RunKeys.COMPILE_THRESHOLD_PERCENT)) {
      int percent = layers.value(RunKeys.COMPILE_THRESHOLD_PERCENT);
      request.benchmarks().stream()
          .filter(one -> !request.sharesKeys() || one.name().equals(DefaultBenchmarks.LATENCY))
          .filter(one -> thresholdPercent(one) != percent)
          .findFirst()
          .ifPresent(
              one ->
                  problems.add(
                      layers.at(RunKeys.COMPILE_THRESHOLD_PERCENT)
                          + one.name()
                          + " cannot apply it, and runs at "
                          + thresholdPercent(one)
                          + "; remove the key"));
    }
    if (layers.isUsers(CellKeys.ROUND_TRIP)
        && CellKeys.linkDelay(layers.value(CellKeys.ROUND_TRIP)).isPresent()) {
      keys.refuseIn(CellKeys.ROUND_TRIP, one -> !DELAY_LINKS.contains(one.name()));
    }
    if (keys.isChanged(CellKeys.ARRIVALS)) {
      // A closed loop has no arrivals that could change.
      keys.refuseIn(
          CellKeys.ARRIVALS,
          one ->
              one.parameters().contains(RunKeys.RATE_PER_SECOND.key())
                  && !one.parameters().contains(CellKeys.ARRIVALS.key()));
    }
  }

  private static long thresholdPercent(Benchmark one) {
    boolean isLowered = one.name().equals(DefaultBenchmarks.LATENCY);
    return Math.round(100 * (isLowered ? LatencyByReplicas.THRESHOLDS : 1));
  }

  private boolean isChanged(Setting<?> key) {
    return layers.isUsers(key) && !layers.value(key).equals(key.parse(key.defaultText()));
  }

  private void refuseIn(Setting<?> key, Predicate<Benchmark> ignoresIt) {
    List<String> names =
        request.benchmarks().stream().filter(ignoresIt).map(Benchmark::name).sorted().toList();
    if (!names.isEmpty() && !request.sharesKeys()) {
      problems.add(layers.at(key) + complaint(names));
    }
  }

  /** The default benchmarks take every key of a load, so they are always a remedy. */
  static String complaint(List<String> benchmarks) {
    return String.join(" and ", benchmarks.stream().distinct().toList())
        + " cannot apply it; remove it, or name no benchmark";
  }
}
