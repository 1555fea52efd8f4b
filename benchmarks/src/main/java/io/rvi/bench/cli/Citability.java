package io.rvi.bench.cli;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.Preset;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.PlannedRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides in advance whether a run's measured times can be cited, and which settings would make
 * them citable.
 */
final class Citability {
  private Citability() {}

  /**
   * Returns the reason why the run's times could not be cited even if the run succeeds, or empty if
   * there is none.
   */
  static Optional<String> obstacle(PlannedRun run) {
    RunConfig config = run.config();
    boolean hasOwnLoads =
        Experiments.all().stream()
            .filter(Experiment::hasOwnLoads)
            .anyMatch(one -> config.value(Experiments.KEY).contains(one.name()));
    if (DecisionTables.isPreview(run.plan())
        || (hasOwnLoads && config.repetitions() < LoadFigures.forksNeeded(run.plan()))) {
      return Optional.of("it is a preview, with too few repetitions");
    }
    if (Pairing.isInOneJvm(run.plan()) || config.topology() == Topology.EMBEDDED) {
      return Optional.of("its nodes share one JVM");
    }
    return config.preset() == Preset.SMOKE ? Optional.of("its JVMs are cold") : Optional.empty();
  }

  /**
   * Returns the {@code key=value} settings that make the run's times citable while still measuring
   * what the user asked for.
   */
  static List<String> remedy(PlannedRun run) {
    RunConfig config = run.config();
    int needed = LoadFigures.forksNeeded(run.plan());
    List<String> keys = new ArrayList<>();
    List<String> given =
        config.assignments().stream()
            .filter(one -> one.origin().isUsers())
            .map(Assignment::key)
            .toList();
    List<String> usual = Experiments.KEY.parse(Experiments.KEY.defaultText());
    if (List.of(Preset.SMOKE, Preset.BRIEF, Preset.QUICK).contains(config.preset())
        && usual.containsAll(config.value(Experiments.KEY))) {
      // Suggest the standard preset. It is the fastest preset that yields confidence intervals, and
      // it uses the same load as the published figures.
      keys.add("preset=standard");
      keys.addAll(experiments(run, given));
      keys.addAll(grid(config.grid(), given));
    } else if (config.repetitions() < needed) {
      keys.add("repetitions=" + needed);
    }
    if (given.contains("latencyRepetitions")) {
      keys.add("latencyRepetitions=" + needed);
    }
    if (given.contains("latencyInOneJvm")) {
      keys.add("latencyInOneJvm=false");
    }
    if (config.topology() == Topology.EMBEDDED && given.contains("topology")) {
      keys.add("topology=processes");
    }
    return keys;
  }

  /**
   * Returns the JMH command for a citable latency. It is empty if the run measures no latency, or
   * has settings of the user's, which that command would not keep.
   */
  static Optional<String> latencyUnderJmh(PlannedRun run) {
    boolean hasSettings =
        run.config().assignments().stream()
            .anyMatch(one -> one.origin().isUsers() && !one.key().equals("preset"));
    return hasSettings || run.plan().loadSpec().measured().isZero()
        ? Optional.empty()
        : Optional.of(
            ShellCommand.of(List.of("jmh", "LatencyByReplicas", "-f", "2", "-p", "seconds=10")));
  }

  /** Returns the settings with which another preset measures the same replicas and fsync. */
  private static List<String> grid(Grid grid, List<String> given) {
    Map<String, String> keys = new LinkedHashMap<>();
    keys.put("replicas", joined(grid.replicas()));
    List<Integer> further = grid.furtherFlushReplicas();
    List<Flush> flushes = further.isEmpty() ? List.of(grid.mainFlush()) : grid.flushes();
    // Writing out the standard preset's own classes would add Raft without fsync.
    if (!flushes.equals(List.of(Flush.GROUP, Flush.NONE))) {
      keys.put("flush", joined(flushes));
    }
    if (grid.flushes().size() > 1 && !further.isEmpty() && !further.equals(grid.replicas())) {
      keys.put("flushReplicas", joined(further));
    }
    keys.keySet().removeAll(given);
    return keys.entrySet().stream().map(key -> key.getKey() + "=" + key.getValue()).toList();
  }

  private static String joined(List<?> values) {
    return values.stream()
        .map(value -> value.toString().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(","));
  }

  /**
   * Returns the settings that restrict the {@code standard} preset to the same timing measurements
   * as the given run, which uses a faster preset.
   */
  private static List<String> experiments(PlannedRun run, List<String> given) {
    RunConfig config = run.config();
    if (run.plan().cells().stream().noneMatch(Cell::crashes)) {
      return List.of("experiment=latency");
    }
    Map<String, String> keys = new LinkedHashMap<>();
    keys.put("outageEvents", "none,leader-kill,follower-kill");
    keys.put("minInSync", "as-set");
    if (run.plan().cells().stream()
        .anyMatch(cell -> cell.crashes() && cell.flush() != config.grid().mainFlush())) {
      keys.put("outageFlush", "every");
    }
    keys.keySet().removeAll(given);
    boolean hasLatency = !run.plan().loadSpec().measured().isZero();
    List<String> texts =
        new ArrayList<>(List.of(hasLatency ? "experiment=latency,outage" : "experiment=outage"));
    keys.forEach((key, value) -> texts.add(key + "=" + value));
    return texts;
  }
}
