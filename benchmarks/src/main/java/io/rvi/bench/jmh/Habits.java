package io.rvi.bench.jmh;

import io.rvi.bench.internal.experiments.jmh.Combination;
import io.rvi.bench.load.warmup.WarmUpLimits;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** Warns of options that suit a microbenchmark, but mislead or waste time on a cluster. */
final class Habits {
  private Habits() {}

  static List<String> warnings(JmhOptions options, Selection selection) {
    Set<String> warnings = new LinkedHashSet<>();
    for (BenchmarkListEntry entry : selection.entries()) {
      Combinations.of(options, entry)
          .forEach(one -> coldJvms(options, entry, one).ifPresent(warnings::add));
      boolean isTrial = entry.getMode() == Mode.SingleShotTime;
      if (isTrial
          && options.getWarmupIterations().orElse(0) > 0
          && !entry.getUserClassQName().equals(Failover.class.getName())) {
        warnings.add(
            "-wi discards whole trials of "
                + Selection.name(entry)
                + ", each on a new cluster; remove it to save time");
      }
      if (isTrial && (options.getResult().hasValue() || options.getResultFormat().hasValue())) {
        warnings.add(
            "in JMH's result file, a trial's primary score is only its duration; read the secondary results, or derived/jmh-scores.json in the bundle of rvi jmh");
      }
    }
    return List.copyOf(warnings);
  }

  /** Whether any warm-up is too short. If so, the command's latencies and rates cannot be cited. */
  static boolean measuresColdJvms(JmhOptions options, Selection selection) {
    return selection.entries().stream()
        .anyMatch(
            entry ->
                Combinations.of(options, entry).stream()
                    .anyMatch(one -> coldJvms(options, entry, one).isPresent()));
  }

  private static Optional<String> coldJvms(
      JmhOptions options, BenchmarkListEntry entry, Combination one) {
    boolean isTrial = entry.getMode() == Mode.SingleShotTime;
    String parameter = isTrial ? "warmUpSeconds" : "warmUpMaxSeconds";
    int limit = ExpectedTime.number(one, parameter);
    if (!one.params().containsKey(parameter) || limit == JmhWarmUp.AUTOMATIC) {
      return Optional.empty();
    }
    double seconds = limit + ExpectedTime.warmUpIterations(options, entry);
    WarmUpLimits automatic = JmhWarmUp.limits(JmhWarmUp.AUTOMATIC);
    return one.cells().stream().allMatch(cell -> seconds >= ExpectedTime.warmUp(cell, automatic))
        ? Optional.empty()
        : Optional.of(
            "cold JVMs: a warm-up of "
                + Math.round(seconds)
                + " s is too short for a cluster, so do not compare these results. "
                + remedy(options, parameter, isTrial)
                + " to warm up until latency is steady.");
  }

  private static String remedy(JmhOptions options, String parameter, boolean isTrial) {
    if (!options.explicit(parameter).isEmpty()) {
      return isTrial ? "Set -p warmUpSeconds=-1" : "Remove -p " + parameter;
    }
    if (isTrial) {
      return "Remove the key warmup, or set -p warmUpSeconds=-1,";
    }
    return options.hasTypedWarmUp() ? "Remove -wi and -w" : "Remove the keys warmup and warmupMax";
  }
}
