package io.rvi.bench.cli.jmh;

import io.rvi.bench.cli.jmh.CombinationPlanner.ColdWarmUp;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.jmh.BenchmarkSkips;
import io.rvi.bench.jmh.FailuresTolerated;
import io.rvi.bench.jmh.JmhWarmUp;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.run.Agenda;
import io.rvi.bench.run.Skip;
import io.rvi.bench.run.UnequalSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/**
 * A JMH command whose arguments have been checked and resolved into an agenda.
 *
 * @param agenda the forks of the combinations of which at least one cell can be measured
 * @param skips the distinct reasons for which cells are left out
 * @param runsSeparately whether the combinations and their forks differ from what JMH would cross
 */
record PlannedCommand(
    JmhOptions options,
    Selection selection,
    Agenda<Combination> agenda,
    List<ColdWarmUp> coldWarmUps,
    List<Skip> skips,
    boolean runsSeparately) {

  /**
   * A class data sharing archive is built only if the trials start at least this many nodes in
   * total. With fewer nodes, building the archive takes more time than it saves.
   */
  private static final int NODES_FOR_ARCHIVE = 10;

  /** Plans a command. Only {@link Preflight} knows that its options are fit for that. */
  static PlannedCommand of(JmhOptions options, Selection selection) {
    List<Agenda.Item<Combination>> items = new ArrayList<>();
    List<ColdWarmUp> cold = new ArrayList<>();
    Set<Skip> skips = new LinkedHashSet<>();
    int asked = 0;
    for (BenchmarkListEntry entry : selection.entries()) {
      for (Combination one : Combinations.asked(options, entry)) {
        asked++;
        one.cells()
            .forEach(
                cell -> BenchmarkSkips.of(one.name(), one.params(), cell).ifPresent(skips::add));
      }
      List<Combination> possible = Combinations.of(options, entry);
      long overlapping =
          possible.stream().filter(one -> OverlappingCounts.admits(options, one)).count();
      for (Combination one : possible) {
        CombinationPlanner planner = new CombinationPlanner(options, entry, one);
        items.add(
            OverlappingCounts.admits(options, one)
                ? OverlappingCounts.share(planner.plan(), overlapping)
                : planner.plan());
        planner.coldWarmUp().ifPresent(cold::add);
      }
    }
    // A JVM that -jvm names could not use an archive.
    boolean sharesClasses =
        !options.getJvm().hasValue()
            && items.stream().mapToInt(item -> nodesForArchive(item.trial())).sum()
                >= NODES_FOR_ARCHIVE;
    long nodeHeapBytes = (long) JvmSpec.DEFAULT.heapMiB() << 20;
    return new PlannedCommand(
        options,
        selection,
        new Agenda<>(List.copyOf(items), List.of(), sharesClasses, nodeHeapBytes),
        List.copyOf(cold),
        List.copyOf(skips),
        items.size() < asked || options.isDefault());
  }

  /** An archive helps only the two benchmarks that start many servers in each fork. */
  private static int nodesForArchive(Combination one) {
    if (!one.isPaired() && !one.name().equals(FailuresTolerated.class.getSimpleName())) {
      return 0;
    }
    return one.measuredCells().stream()
        .filter(cell -> cell.topology().hasLocalProcesses() && !cell.has(Cell.Trait.EXTERNAL))
        .mapToInt(cell -> one.forks() * cell.replicas())
        .sum();
  }

  List<Combination> combinations() {
    return agenda.items().stream().map(Agenda.Item::trial).toList();
  }

  /** The combinations that run several at a time, after all others. */
  List<Combination> overlapping() {
    return combinations().stream().filter(one -> OverlappingCounts.admits(options, one)).toList();
  }

  List<Cell> cells() {
    return combinations().stream().flatMap(one -> one.cells().stream()).toList();
  }

  /**
   * Whether the command may start again at a lower rate. That needs one rate for all latencies,
   * JVMs that are warm enough to show what it costs, and a first fork that can end the command.
   */
  boolean mayLowerRate() {
    List<Combination> loads =
        combinations().stream().filter(one -> !DefaultBenchmarks.isCount(options, one)).toList();
    int rate = loads.get(0).number(DefaultBenchmarks.RATE);
    return !options.isRateLowered()
        && options.shouldFailOnError().get()
        && rate <= Loads.RECORDED_RATE_MAX
        && loads.stream()
            .allMatch(
                one ->
                    one.isPaired()
                        && one.number(DefaultBenchmarks.RATE) == rate
                        && one.number("warmUpSeconds") == JmhWarmUp.AUTOMATIC);
  }

  /** Whether any warm-up is too short. If so, the command's latencies and rates cannot be cited. */
  boolean measuresColdJvms() {
    return !coldWarmUps.isEmpty();
  }

  /** Returns the warnings that the table repeats: what it leaves out, or compares unequally. */
  List<String> tableWarnings() {
    return Stream.of(
            options.tableWarnings(),
            skips.stream().map(Skip::warning).toList(),
            UnequalSettings.notes(cells()))
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  /** Returns the names of the parameters whose values differ from the benchmark's defaults. */
  List<String> changedParameters() {
    Set<String> changed = new TreeSet<>();
    for (BenchmarkListEntry entry : selection.entries()) {
      for (Map.Entry<String, String[]> one : entry.getParams().orElse(Map.of()).entrySet()) {
        if (!List.copyOf(Selection.values(options, entry, one.getKey()))
            .equals(List.of(one.getValue()))) {
          changed.add(one.getKey());
        }
      }
    }
    changed.removeAll(Combination.LOCATIONS);
    return List.copyOf(changed);
  }

  /** The directory for the nodes' data, in which the machine is measured. */
  Path work() {
    return Path.of(selection.values(options, "dataDir").iterator().next()).toAbsolutePath();
  }
}
