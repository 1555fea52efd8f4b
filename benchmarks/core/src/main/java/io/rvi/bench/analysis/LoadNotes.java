package io.rvi.bench.analysis;

import io.rvi.bench.finding.AuditMarks;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.ConditionMarks;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadConditions;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.plan.Workload;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes how a run measured latency and throughput. */
final class LoadNotes {
  private LoadNotes() {}

  /** The notes below the decision table. */
  public static List<String> of(Plan plan, Findings findings) {
    LoadSpec loadSpec = plan.loadSpec();
    List<String> notes = new ArrayList<>();
    notes.add(
        String.format(
            Locale.ROOT,
            "Latency: open loop at %.0f records/s%s for %s, timed from the intended start of every append.",
            loadSpec.ratePerSecond(),
            Loads.rhythmInWords(loadSpec),
            seconds(loadSpec.measured())));
    highRate(plan).ifPresent(notes::add);
    if (Rules.of(plan).takesLongLoads()) {
      notes.addAll(longLoads(plan, findings));
    }
    Workload.Layout layout = Layouts.of(loadSpec);
    if (!Layouts.isSingle(loadSpec)) {
      notes.add(
          "Latency and burst throughput: "
              + Layouts.inWords(layout)
              + ". Crash trials use one partition and one producer.");
    }
    if (!loadSpec.saturation().isZero()) {
      int inFlight =
          plan.cells().stream()
              .mapToInt(cell -> Layouts.inFlight(LoadFigures.PIPELINE_DEPTH, layout, cell))
              .max()
              .orElse(LoadFigures.PIPELINE_DEPTH);
      notes.add("Burst throughput: closed loop with " + inFlight + " appends in flight.");
    }
    if (Loads.delay(loadSpec).isPresent()) {
      notes.add("Delayed links apply to latency and throughput, not to crash trials.");
    }
    if (!Rules.of(plan).adaptsWarmUp()) {
      notes.add(
          "Warm-up: "
              + seconds(loadSpec.warmUp())
              + " of pipelined appends, then at least as long at the measured rate;"
              + " JIT compilation was not checked. Load and crashes of a cell share one cluster.");
      return notes;
    }
    Duration limit = loadSpec.warmUpMax();
    if (limit != null && Pairing.hasOnlyMedians(plan)) {
      notes.add(
          "Clusters count as steady after a fixed number of operations, although JIT compilation"
              + " may go on. That suffices for a preview of medians.");
    } else if (limit != null) {
      notes.add(
          "Clusters warm up until JIT compilation has died down and latency has stopped falling,"
              + " up to a limit of "
              + seconds(limit)
              + ".");
    }
    notes.add(warmUp(plan, findings));
    notes.addAll(Pairing.applies(plan) ? pairing(plan, findings) : sharing(plan, layout));
    repeats(findings).ifPresent(notes::add);
    return notes;
  }

  private static List<String> longLoads(Plan plan, Findings findings) {
    List<String> notes = new ArrayList<>();
    Duration baseline = Loads.forBaseline(plan.loadSpec()).measured();
    if (!baseline.equals(plan.loadSpec().measured()) && !findings.baselines().isEmpty()) {
      notes.add("Each baseline was measured for only " + seconds(baseline) + ".");
    }
    for (LoadLevel level : LoadLevel.of(plan)) {
      double rate = level.loadSpec(plan).ratePerSecond();
      int group = Loads.group(level.loadSpec(plan));
      if (level.isLong(plan)) {
        notes.add(
            String.format(
                Locale.ROOT,
                "At %.0f records/s, times come from histograms and are at most 1%% too long.%s",
                rate,
                group == 1 ? "" : " Appends were due in groups of " + group + "."));
      }
      for (Cell cell : plan.cells()) {
        List<LoadFinding> loads = findings.loads(cell.name(), level);
        boolean hasDeleted =
            loads.stream()
                .flatMap(load -> Stream.ofNullable(load.audit()))
                .anyMatch(audit -> audit.records().expired() > 0);
        AuditMarks.checked(loads)
            .filter(text -> level.isLong(plan) || hasDeleted)
            .ifPresent(
                text ->
                    notes.add(
                        String.format(
                            Locale.ROOT, "%s at %.0f records/s: %s.", cell.name(), rate, text)));
      }
    }
    return notes;
  }

  private static Optional<String> highRate(Plan plan) {
    return LoadLevel.of(plan).contains(LoadLevel.HIGH)
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "The same clusters were then loaded for as long at %.0f records/s. Figures of that"
                    + " load have a table of their own.",
                LoadLevel.HIGH.loadSpec(plan).ratePerSecond()))
        : Optional.empty();
  }

  private static Optional<String> repeats(Findings findings) {
    int repeated =
        findings.cells().stream()
            .flatMap(cell -> Stream.ofNullable(cell.load()))
            .flatMap(load -> Stream.ofNullable(load.conditions()))
            .flatMap(conditions -> Stream.ofNullable(conditions.steal()))
            .mapToInt(LoadConditions.Steal::repeatedRounds)
            .sum();
    return repeated == 0
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "Latency rounds repeated because the hypervisor took over %.0f %% of the CPU time: %d.",
                100 * ConditionMarks.STOLEN_MAX,
                repeated));
  }

  private static List<String> pairing(Plan plan, Findings findings) {
    List<String> notes = new ArrayList<>();
    notes.add(
        "A repetition starts fresh clusters that are alive together. Each load takes "
            + Loads.rounds(plan.loadSpec())
            + " slices, in random order with the others. Crash trials use separate clusters.");
    if (new SharedClusters(plan).mixFlushClasses() && !Pairing.isInOneJvm(plan)) {
      notes.add("Each node process ran one node for every flush class.");
    }
    if (plan.cells().stream().anyMatch(new SharedClusters(plan)::hasOneServerJvm)) {
      notes.add(
          "Under load, a backend's nodes shared one server JVM, unless it needs processes. A slice"
              + " in which that JVM or the client collected garbage was repeated.");
    }
    if (Pairing.haltsNodes(plan)) {
      notes.add(
          "All nodes and the client shared one JVM, in which the crash trials ran side by side.");
    } else if (Pairing.isInOneJvm(plan)) {
      notes.add(
          "Under load, the nodes of all backends and the client shared one JVM; crash trials use processes.");
    }
    if (Pairing.isInOneJvm(plan) && Rules.of(plan).sharesCrashClusters()) {
      notes.add(
          "Where a backend can reassign partitions, its replica counts were crashed together, as"
              + " topics of one cluster. Raft derives its election timeout from the size of that"
              + " cluster, which lengthens the leader stall of a narrower topic.");
    }
    if (findings.cells().stream()
        .flatMap(found -> Stream.ofNullable(found.load()))
        .anyMatch(load -> load.slices() != null && load.slices().set() > 0)) {
      notes.add(
          "For lack of memory"
              + (Rules.of(plan).pairsAllDesigns() ? "" : ", or because of several partitions")
              + ", some clusters ran one after another. Loads that did not run together have no paired ratio.");
    }
    return notes;
  }

  /** Returns notes that say which measurements share a cluster. */
  private static List<String> sharing(Plan plan, Workload.Layout layout) {
    List<String> notes = new ArrayList<>();
    notes.add(
        layout.partitions() > 1
            ? "Each replica count, repetition and crash trial has its own cluster."
            : "Each repetition measures all replica counts of a backend on one cluster, in interleaved"
                + " rounds. Crash trials use separate clusters.");
    if (new SharedClusters(plan).mixFlushClasses()) {
      notes.add(
          "Flush classes follow each other in alternating order, each on new nodes in the same"
              + " JVMs and with its own warm-up.");
    }
    if (plan.cells().stream().anyMatch(cell -> cell.has(Cell.Trait.NO_PLACEMENT))) {
      notes.add(
          "A backend that keeps every topic on every node gets a cluster for each replica count instead.");
    }
    return notes;
  }

  /** Describes the length and outcome of the latency experiment's warm-ups in one line. */
  public static String warmUp(Plan plan, Findings findings) {
    List<WarmUpCurve> curves =
        findings.cells().stream()
            .map(CellFinding::load)
            .filter(Objects::nonNull)
            .map(LoadFinding::warmUp)
            .filter(Objects::nonNull)
            .toList();
    long steady = curves.stream().filter(WarmUpCurve::steady).count();
    if (plan.loadSpec().warmUpMax() == null && steady == 0) {
      return "Times are cold: a fixed warm-up of "
          + seconds(plan.loadSpec().warmUp())
          + " did not reach a steady state. Do not cite them.";
    }
    return curves.isEmpty()
        ? "Warm-up: none completed."
        : "Warm-up: "
            + length(curves)
            + "; steady before "
            + steady
            + " of "
            + curves.size()
            + " latency measurements.";
  }

  /** Describes how long one or more warm-ups took, such as {@code 40 to 95 s}. */
  private static String length(List<WarmUpCurve> curves) {
    LongSummaryStatistics all =
        curves.stream().mapToLong(curve -> Math.round(curve.seconds())).summaryStatistics();
    return (all.getMin() == all.getMax() ? "" : all.getMin() + " to ") + all.getMax() + " s";
  }

  private static String seconds(Duration time) {
    return BigDecimal.valueOf(time.toMillis(), 3).stripTrailingZeros().toPlainString() + " s";
  }
}
