package io.rvi.bench.report;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.report.Metric.Kind;
import java.util.List;

/** Selects the rows that answer what a run asked. The others are for the report and --all. */
final class Essentials {
  private Essentials() {}

  static List<Reading> of(List<Reading> all) {
    boolean isOverview =
        all.stream().anyMatch(one -> one.metric().kind == Kind.LATENCY)
            && all.stream().anyMatch(one -> one.metric().topics.contains(ChartKind.TOLERANCE));
    List<Reading> asked =
        all.stream()
            .filter(one -> !one.metric().isDetail && !(isOverview && one.metric().isRefinement))
            .toList();
    List<Reading> kept = withoutUncitableTimes(asked);
    return kept.isEmpty() ? all : kept;
  }

  private static List<Reading> withoutUncitableTimes(List<Reading> all) {
    boolean isPreview = isPreview(all);
    List<Reading> dropped =
        Groups.by(all, one -> List.of(one.metric(), one.name())).stream()
            .filter(row -> row.stream().allMatch(one -> isDispensable(one, isPreview)))
            .flatMap(List::stream)
            .toList();
    // A stall cannot be read without the gap that occurs anyway.
    boolean keepsStalls =
        all.stream().anyMatch(one -> one.metric().kind == Kind.STALL && !dropped.contains(one));
    return all.stream()
        .filter(one -> !dropped.contains(one) || (keepsStalls && one.metric().kind == Kind.CONTROL))
        .toList();
  }

  /** Whether the run's main times are all rough, so that rough times are what it was run for. */
  private static boolean isPreview(List<Reading> all) {
    List<Reading> times = all.stream().filter(one -> CitingRule.isTime(one.figure())).toList();
    List<Reading> latencies =
        times.stream().filter(one -> one.metric().kind == Kind.LATENCY).toList();
    return (latencies.isEmpty() ? times : latencies).stream().noneMatch(Reading::isCitable);
  }

  /** A missed rate, an overload and a limit's verdict are answers, even without a citable time. */
  private static boolean isDispensable(Reading one, boolean isPreview) {
    return CitingRule.isTime(one.figure())
        && !one.isCitable()
        && one.withholding().isEmpty()
        && one.metric().kind != Kind.RATE_REACHED
        && !one.metric().hasLimit()
        && (!isPreview || Metrics.isOfCountingBenchmark(one.figure().id()));
  }
}
