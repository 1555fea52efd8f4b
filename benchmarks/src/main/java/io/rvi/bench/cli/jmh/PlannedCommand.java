package io.rvi.bench.cli.jmh;

import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.jmh.BenchmarkSkips;
import io.rvi.bench.jmh.FailuresTolerated;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.Skip;
import io.rvi.bench.run.TimeRange;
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
 * A JMH command whose arguments have been checked and resolved. The checks of its loads, its
 * estimate, its progress line and its bundle all read this one plan.
 *
 * @param parts the combinations of which at least one cell can be measured
 * @param skips the distinct reasons for which cells are left out
 * @param skipsForks whether JMH must be kept from starting some combinations, which have no cell
 */
record PlannedCommand(
    JmhOptions options,
    Selection selection,
    List<PlannedCombination> parts,
    List<Skip> skips,
    boolean skipsForks) {

  /**
   * A class data sharing archive is built only if the trials start at least this many nodes in
   * total. With fewer nodes, building the archive takes more time than it saves.
   */
  private static final int NODES_FOR_ARCHIVE = 10;

  /** Plans a command. Only {@link Preflight} knows that its options are fit for that. */
  static PlannedCommand of(JmhOptions options, Selection selection) {
    List<PlannedCombination> parts = new ArrayList<>();
    Set<Skip> skips = new LinkedHashSet<>();
    int asked = 0;
    for (BenchmarkListEntry entry : selection.entries()) {
      for (Combination one : Combinations.asked(options, entry)) {
        asked++;
        one.cells()
            .forEach(
                cell -> BenchmarkSkips.of(one.name(), one.params(), cell).ifPresent(skips::add));
      }
      Combinations.of(options, entry)
          .forEach(one -> parts.add(new CombinationPlanner(options, entry, one).plan()));
    }
    return new PlannedCommand(
        options, selection, List.copyOf(parts), List.copyOf(skips), parts.size() < asked);
  }

  List<Combination> combinations() {
    return parts.stream().map(PlannedCombination::combination).toList();
  }

  List<Cell> cells() {
    return parts.stream().flatMap(part -> part.cells().stream()).toList();
  }

  /** Returns how long the whole command takes, from fast cores to slow ones. */
  TimeRange range() {
    return parts.stream()
        .map(part -> part.eachFork().times(part.forks()))
        .reduce(TimeRange.ofStarts(sharesClasses() ? PlannedRun.REHEARSAL_S : 0), TimeRange::plus);
  }

  /**
   * Whether to build a class data sharing archive for the servers before the benchmarks run. The
   * archive helps the two benchmarks that start many servers in each fork. A JVM that {@code -jvm}
   * names could not use it.
   */
  boolean sharesClasses() {
    int nodes = 0;
    for (PlannedCombination part : parts) {
      if (part.is(FailuresTolerated.class) || part.combination().isPaired()) {
        for (Cell cell : part.cells()) {
          if (cell.topology() == Topology.PROCESSES && !cell.has(Cell.Trait.EXTERNAL)) {
            nodes += part.combination().forks() * cell.replicas();
          }
        }
      }
    }
    return nodes >= NODES_FOR_ARCHIVE && !options.getJvm().hasValue();
  }

  /** Whether any warm-up is too short. If so, the command's latencies and rates cannot be cited. */
  boolean measuresColdJvms() {
    return parts.stream().anyMatch(part -> part.coldWarmUp().isPresent());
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
