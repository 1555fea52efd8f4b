package io.rvi.bench.internal.analysis;

import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.warmup.WarmUpCurve;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Explains the marks of a group of loads: one warning per mark, with a count and an example. */
public final class ConditionMarks {
  private static final double NS_PER_MS = 1e6;

  private ConditionMarks() {}

  /** The marks that a warm-up leaves on what follows it. */
  public static List<Mark> ofWarmUp(@Nullable WarmUpCurve curve) {
    return curve == null || curve.steady() ? List.of() : List.of(Mark.NOT_STEADY);
  }

  /**
   * The warnings of some loads.
   *
   * @param what the loads are, in the plural
   * @param marksFigures {@code Plan.marksFigures}; if false, the caller reports drift
   */
  public static List<Warning> of(List<LoadFinding> loads, String what, boolean marksFigures) {
    Map<Mark, List<String>> details = new LinkedHashMap<>();
    for (LoadFinding load : loads) {
      List<Warning> warnings = new ArrayList<>(marksFigures ? ofFigures(load) : ofWholeLoad(load));
      if (load.conditions() != null) {
        warnings.addAll(load.conditions().warnings());
      }
      Map<Mark, String> joined = new LinkedHashMap<>();
      warnings.forEach(one -> joined.merge(one.mark(), one.detail(), (a, b) -> a + "; " + b));
      joined.forEach(
          (mark, detail) -> details.computeIfAbsent(mark, key -> new ArrayList<>()).add(detail));
    }
    List<Warning> warnings = new ArrayList<>();
    details.forEach(
        (mark, all) -> {
          String example = all.get(0);
          String count = "in " + all.size() + " of " + loads.size() + " " + what + ", such as ";
          warnings.add(
              new Warning(
                  mark, example.isEmpty() || loads.size() == 1 ? example : count + example));
        });
    return warnings;
  }

  private static List<Warning> ofFigures(LoadFinding load) {
    List<Warning> warnings = new ArrayList<>();
    ofWarmUp(load.warmUp())
        .forEach(mark -> warnings.add(new Warning(mark, "latency warm-up too short")));
    if (load.unsteady() && !load.saturated()) {
      warnings.add(new Warning(Mark.NOT_STEADY, "latency drift during the measurement"));
    }
    load.throughputMarks()
        .forEach(mark -> warnings.add(new Warning(mark, "throughput warm-up too short")));
    addLateness("p50", load.p50(), warnings);
    addLateness("p99", load.p99(), warnings);
    addLateness("p99.9", load.p999(), warnings);
    return warnings;
  }

  private static void addLateness(String name, Percentile percentile, List<Warning> warnings) {
    Long serviceNs = percentile.serviceNs();
    if (serviceNs != null && percentile.senderLate()) {
      String detail =
          String.format(
              Locale.ROOT,
              "%s %s, %.3f ms without lateness",
              name,
              percentile.text(),
              serviceNs / NS_PER_MS);
      warnings.add(new Warning(Mark.SENDER_LATE, detail));
    }
  }

  /** Rules version 1 compared the p99 of the lateness with the median response. */
  private static List<Warning> ofWholeLoad(LoadFinding load) {
    if (!load.senderLate()) {
      return List.of();
    }
    String detail =
        String.format(
            Locale.ROOT,
            "by %.3f ms at p99; %.3f ms are %.0f %% of p50",
            load.latenessP99Ns() / NS_PER_MS,
            LoadResult.LATE_ABOVE * load.p50().valueNs() / NS_PER_MS,
            100 * LoadResult.LATE_ABOVE);
    return List.of(new Warning(Mark.SENDER_LATE, load.conditions() == null ? "" : detail));
  }
}
