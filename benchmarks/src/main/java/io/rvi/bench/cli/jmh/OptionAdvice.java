package io.rvi.bench.cli.jmh;

import io.rvi.bench.cli.jmh.CombinationPlanner.ColdWarmUp;
import io.rvi.bench.jmh.Failover;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** Warns of options that suit a microbenchmark, but mislead or waste time on a cluster. */
final class OptionAdvice {
  private OptionAdvice() {}

  static List<String> warnings(PlannedCommand planned) {
    JmhOptions options = planned.options();
    Set<String> warnings = new LinkedHashSet<>();
    for (BenchmarkListEntry entry : planned.selection().entries()) {
      boolean isTrial = Selection.isTrial(entry);
      planned.coldWarmUps().stream()
          .filter(cold -> cold.entry().equals(entry))
          .forEach(cold -> warnings.add(coldJvms(options, cold, isTrial)));
      if (startsClusterInEachIteration(entry) && options.getWarmupIterations().orElse(0) > 0) {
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

  static boolean startsClusterInEachIteration(BenchmarkListEntry entry) {
    return Selection.isTrial(entry) && !Selection.is(entry, Failover.class);
  }

  private static String coldJvms(JmhOptions options, ColdWarmUp cold, boolean isTrial) {
    return "cold JVMs: a warm-up of "
        + Math.round(cold.seconds())
        + " s is too short for a cluster, so do not compare these results. "
        + remedy(options, cold.parameter(), isTrial)
        + " to warm up until latency is steady.";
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
