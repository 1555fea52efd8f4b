package io.rvi.bench.finding;

import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.SenderCost;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Derives marks (labels that flag a doubtful measurement) from the conditions under which loads
 * ran. For a group of loads, it gives one warning per mark, with a count and an example.
 */
public final class ConditionMarks {
  /**
   * The limit on steal time as a share of all CPU time. Above it, steal time affects the median
   * latency.
   */
  public static final double STOLEN_MAX = 0.05;

  /**
   * The limit on steal time as a share of the time in which the CPUs had work. Unlike {@link
   * #STOLEN_MAX}, this share is not diluted by idle CPUs.
   */
  private static final double STOLEN_OF_BUSY_MAX = 0.20;

  /**
   * The fewest stolen ticks that can cause a warning. The kernel counts in ticks of 10 ms, so a
   * smaller count is too imprecise.
   */
  public static final long STOLEN_TICKS_MIN = 5;

  private static final double PERCENT = 100;

  /**
   * The share of the time above which JVM pauses affect the median. Below it, they affect only tail
   * latency.
   */
  private static final double MEDIAN_PAUSES_MAX = 0.10;

  private static final double NS_PER_MS = 1e6;

  private ConditionMarks() {}

  /**
   * Returns the marks for figures measured after this warm-up: {@code NOT STEADY} if it did not
   * become steady.
   */
  public static List<Mark> ofWarmUp(@Nullable WarmUpCurve curve) {
    return curve == null || curve.steady() ? List.of() : List.of(Mark.NOT_STEADY);
  }

  /**
   * Returns the warnings for a group of loads.
   *
   * @param what a plural noun for the loads, such as "repetitions"
   * @param marksFigures the value of {@code Rules.marksFigures}. If it is false, the caller must
   *     report latency drift itself
   */
  public static List<Warning> of(List<LoadFinding> loads, String what, boolean marksFigures) {
    return of(loads, what, marksFigures, true);
  }

  /**
   * Returns the warnings of some loads, and checks for a common trend only if {@code judgesTrend}
   * is set. A trend is meaningful only if the loads are repetitions that kept up with their rate.
   */
  public static List<Warning> of(
      List<LoadFinding> loads, String what, boolean marksFigures, boolean judgesTrend) {
    Map<Mark, List<String>> details = new LinkedHashMap<>();
    for (LoadFinding load : loads) {
      List<Warning> warnings = new ArrayList<>(marksFigures ? ofFigures(load) : ofWholeLoad(load));
      if (load.conditions() != null) {
        warnings.addAll(warnings(load.conditions()));
      }
      warnings.addAll(AuditMarks.warnings(load));
      Map<Mark, String> joined = new LinkedHashMap<>();
      warnings.forEach(one -> joined.merge(one.mark(), one.detail(), (a, b) -> a + "; " + b));
      joined.forEach(
          (mark, detail) -> details.computeIfAbsent(mark, key -> new ArrayList<>()).add(detail));
    }
    List<Warning> warnings = new ArrayList<>();
    SliceMarks.ofTrend(judgesTrend ? loads : List.of())
        .forEach(
            mark -> warnings.add(new Warning(mark, "latency had the same trend across " + what)));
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
    if (drifted(load) && !load.saturated()) {
      warnings.add(new Warning(Mark.NOT_STEADY, "latency drift during the measurement"));
    }
    ofWarmUp(load.throughputWarmUp())
        .forEach(mark -> warnings.add(new Warning(mark, "throughput warm-up too short")));
    addLateness("p50", load.p50(), warnings);
    addLateness("p99", load.p99(), warnings);
    addLateness("p99.9", load.p999(), warnings);
    return warnings;
  }

  /**
   * Whether latency drifted in a load that was measured in one piece. Other loads are measured in
   * short, interleaved slices. In a single such load, drift cannot be distinguished from host
   * noise, so {@link SliceMarks} examines all repetitions instead.
   */
  private static boolean drifted(LoadFinding load) {
    return load.unsteady() && load.slices() == null;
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

  /**
   * Returns the warning about a late sender under rules version 1, which compared the p99 of the
   * lateness with the median response time.
   */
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

  /** Returns a warning for each condition that exceeded its limit. */
  public static List<Warning> warnings(LoadConditions seen) {
    List<Warning> warnings = new ArrayList<>();
    starvation(seen, true).or(() -> steal(seen.steal())).ifPresent(warnings::add);
    if (seen.senderCores() != null && seen.senderCores() > SenderCost.CORES_MAX) {
      String detail =
          String.format(
              Locale.ROOT,
              "its thread took %.1f %% of a core; %.0f %% are allowed",
              PERCENT * seen.senderCores(),
              PERCENT * SenderCost.CORES_MAX);
      warnings.add(new Warning(Mark.SENDER_BUSY, detail));
    }
    if (seen.leaderMoves() == null) {
      warnings.add(
          new Warning(
              Mark.LEADER_NOT_SEEN, "the cluster did not say who led before and after the load"));
    } else if (seen.leaderMoves() != 0) {
      warnings.add(
          new Warning(
              Mark.LEADER_MOVED, "the epoch grew by " + seen.leaderMoves() + " during the load"));
    }
    seen.jvms().stream()
        .filter(jvm -> jvm.stoppedNs() > JvmPauses.SHARE_MAX * seen.measuredNs() || stopsAll(jvm))
        .forEach(jvm -> warnings.add(new Warning(Mark.JVM_PAUSES, pauses(seen, jvm))));
    return warnings;
  }

  /** A round with such a pause is kept only if its repeats had one too, or if an append failed. */
  private static boolean stopsAll(JvmPauses jvm) {
    return jvm.process().equals(JvmPauses.SHARED) && jvm.collectorNs() > 0;
  }

  /** The marks of those conditions that affect the latency at a quantile. */
  private static List<Mark> marks(LoadConditions seen, double quantile) {
    boolean pausesShow =
        quantile > 0.5
            || seen.jvms().stream()
                .anyMatch(jvm -> jvm.stoppedNs() > MEDIAN_PAUSES_MAX * seen.measuredNs());
    boolean starvationShows = quantile > 0.5 || !isStarvedOnlyBriefly(seen);
    return warnings(seen).stream()
        .map(Warning::mark)
        .filter(mark -> mark != Mark.JVM_PAUSES || pausesShow)
        .filter(mark -> mark != Mark.CPU_STARVED || starvationShows)
        .toList();
  }

  /** Whether most rounds had enough CPU time, so that the others decide the tail but no median. */
  private static boolean isStarvedOnlyBriefly(LoadConditions seen) {
    LoadConditions.Steal steal = seen.steal();
    Double pressure = steal == null ? null : steal.medianPressure();
    return pressure != null && pressure <= 1 && steal(steal).isEmpty();
  }

  /**
   * Returns the mark {@code CPU STARVED} if any of the loads that took turns has it at a quantile.
   * They shared the CPUs, so one that stayed just within the limit was hardly better off. A load
   * that missed its rate has no latency, and does not cost the others theirs.
   */
  public static List<Mark> ofAnyStarved(List<LoadFinding> together, double quantile) {
    boolean isStarved =
        together.stream()
            .filter(load -> !load.saturated())
            .anyMatch(load -> ofConditions(load, quantile).contains(Mark.CPU_STARVED));
    return isStarved ? List.of(Mark.CPU_STARVED) : List.of();
  }

  /**
   * Returns a warning if a hypervisor, a quota or other programs withheld CPU time. There is no
   * warning if the load's own CPU use explains the shortage.
   *
   * @param judgesSteal false if the load may cause steal time itself, as frequent fsyncs do when
   *     the hypervisor emulates the disk on the guest's cores
   */
  public static Optional<Warning> ofWithheldCpu(LoadFinding load, boolean judgesSteal) {
    LoadConditions seen = load.conditions();
    if (seen == null) {
      return Optional.empty();
    }
    Optional<Warning> taken =
        judgesSteal
            ? steal(seen.steal())
            : Optional.ofNullable(seen.steal())
                .map(LoadConditions.Steal::ticks)
                .flatMap(ConditionMarks::throttled);
    return taken.or(() -> ranAlone(seen) ? Optional.empty() : starvation(seen, false));
  }

  /**
   * Whether the kernel's counters show that other programs on the machine used little CPU time. In
   * that case, the load's threads waited only for each other. One append wakes many threads at
   * once, so they queue long before the CPUs are fully used. The result is false for a load on
   * other hosts, which the counters do not cover.
   */
  private static boolean ranAlone(LoadConditions seen) {
    LoadConditions.Steal steal = seen.steal();
    LoadConditions.Ticks ticks = steal == null ? null : steal.ticks();
    List<ProcessorUse> uses = seen.processors();
    Integer cores = seen.cores();
    if (ticks == null || uses == null || cores == null || seen.machines() != null) {
      return false;
    }
    long othersNs =
        ticks.busy() * CpuDemand.TICK_NS - uses.stream().mapToLong(ProcessorUse::ranNs).sum();
    return othersNs <= (1 - CpuDemand.UTILIZATION_MAX) * cores * seen.measuredNs();
  }

  private static Optional<Warning> steal(LoadConditions.@Nullable Steal steal) {
    if (steal == null) {
      return Optional.empty();
    }
    Optional<Warning> withheld =
        Optional.ofNullable(steal.ticks()).flatMap(ConditionMarks::withheld);
    if (withheld.isPresent() || steal.share() <= STOLEN_MAX) {
      return withheld;
    }
    String detail =
        String.format(
            Locale.ROOT, "the hypervisor took %.0f %% of the CPU time", PERCENT * steal.share());
    return Optional.of(new Warning(Mark.CPU_STARVED, detail));
  }

  private static Optional<Warning> throttled(LoadConditions.Ticks ticks) {
    String detail = "a cgroup's CPU quota ran out in " + ticks.throttledPeriods() + " periods";
    return ticks.throttledPeriods() > 0
        ? Optional.of(new Warning(Mark.CPU_STARVED, detail))
        : Optional.empty();
  }

  private static Optional<Warning> withheld(LoadConditions.Ticks ticks) {
    if (ticks.throttledPeriods() > 0) {
      return throttled(ticks);
    }
    double share = (double) ticks.stolen() / Math.max(1, ticks.stolen() + ticks.busy());
    String detail =
        String.format(
            Locale.ROOT,
            "the hypervisor took %.0f %% of the time in which the CPUs had work",
            PERCENT * share);
    return ticks.stolen() >= STOLEN_TICKS_MIN && share > STOLEN_OF_BUSY_MAX
        ? Optional.of(new Warning(Mark.CPU_STARVED, detail))
        : Optional.empty();
  }

  private static Optional<Warning> starvation(LoadConditions seen, boolean includesOwn) {
    return CpuDemand.of(seen).stream()
        .filter(demand -> demand.isBusy() ? includesOwn : demand.pressure() > 1)
        .findFirst()
        .map(demand -> new Warning(Mark.CPU_STARVED, demand.text()));
  }

  private static String pauses(LoadConditions seen, JvmPauses jvm) {
    return String.format(
        Locale.ROOT,
        "%s stood still for %.1f %% of the time, %.1f ms of it for its collector",
        jvm.process(),
        PERCENT * jvm.stoppedNs() / seen.measuredNs(),
        jvm.collectorNs() / NS_PER_MS);
  }

  /** The marks of one of a load's percentiles. */
  public static List<Mark> ofPercentile(LoadFinding load, Percentile percentile) {
    List<Mark> marks = new ArrayList<>();
    if (load.saturated()) {
      marks.add(Mark.SATURATED);
    } else if (drifted(load)) {
      marks.add(Mark.NOT_STEADY);
    }
    if (percentile.senderLate()) {
      marks.add(Mark.SENDER_LATE);
    }
    if (percentile.carried()
        && SliceMarks.isFromFewSlices(
            SliceMarks.of(List.of(load)), percentile.quantile(), percentile.valueNs())) {
      marks.add(Mark.FEW_SLICES);
    }
    return Mark.union(marks, ofConditions(load, percentile.quantile()));
  }

  /**
   * Returns the marks that the load's warm-up, audit and conditions cause for a latency at this
   * quantile.
   */
  public static List<Mark> ofConditions(LoadFinding load, double quantile) {
    return Mark.union(
        Mark.union(ofWarmUp(load.warmUp()), AuditMarks.ofFigures(load.audit())),
        load.conditions() == null ? List.of() : marks(load.conditions(), quantile));
  }
}
