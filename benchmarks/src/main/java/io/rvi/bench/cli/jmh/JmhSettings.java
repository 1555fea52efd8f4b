package io.rvi.bench.cli.jmh;

import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.Deviation;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.Origin;
import io.rvi.bench.config.ParitySheet;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.ShellWords;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.experiment.jmh.JmhAnalysis;
import io.rvi.bench.experiment.jmh.JmhPlan;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.jmh.LatencyByReplicas;
import io.rvi.bench.lab.BackendPath;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.run.Planner;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.run.RunInputs;
import io.rvi.bench.stats.Mark;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.ParityItem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the settings of a JMH command to the formats that a bundle uses for the settings of a
 * run.
 */
final class JmhSettings {
  private static final String THRESHOLDS = "compileThresholdPercent";

  private final JmhOptions options;
  private final GivenOptions given;
  private final SharedResults shared;
  private final JmhPlan asked;
  private final ParitySheet parity;
  private final List<Combination> combinations;
  private final PlannedCommand planned;
  private final Map<String, List<String>> values = new TreeMap<>();

  /**
   * The run configurations, one for each value of the {@code settings} parameter and of the JIT
   * thresholds. A value is skipped if no cluster can start with it.
   */
  private final List<RunConfig> configs = new ArrayList<>();

  /** Collects the settings. {@code jvm} is null if the forks use the same JVM as this process. */
  JmhSettings(PlannedCommand planned, @Nullable ForkJvm jvm) {
    this.planned = planned;
    options = planned.options();
    given = new GivenOptions(options, jvm);
    shared = SharedResults.of(options);
    combinations = planned.combinations();
    asked =
        new JmhPlan(
            JmhPlan.VERSION,
            shared.combinations(combinations),
            given.cited(),
            planned.changedParameters(),
            FsyncDelay.delays(options.fsyncDelay()) ? options.fsyncDelay() : "",
            planned.measuresColdJvms());
    for (Combination one : combinations) {
      Map<String, String> params = new TreeMap<>(one.params());
      if (DefaultBenchmarks.isCount(options, one)) {
        // Readers take the recorded rate for that of the latencies.
        params.remove(DefaultBenchmarks.RATE);
      }
      params.forEach((name, value) -> values.merge(name, List.of(value), JmhSettings::union));
    }
    values.keySet().removeAll(Combination.LOCATIONS);
    List<ConfigException> refusals = new ArrayList<>();
    for (String settings : values.getOrDefault(SettingsParameter.NAME, List.of())) {
      List<Cell> cells =
          combinations.stream()
              .filter(one -> settings.equals(one.params().get(SettingsParameter.NAME)))
              .flatMap(one -> one.cells().stream())
              .toList();
      thresholdPercents()
          .forEach(percent -> read(cells, percent, refusals).ifPresent(configs::add));
    }
    if (configs.isEmpty()) {
      throw refusals.get(0);
    }
    parity = mergedParity();
  }

  /** The backends' effective settings. */
  ParitySheet parity() {
    return parity;
  }

  /** Returns warnings about the settings that would not be honoured, or would differ. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>(Deviation.notes(unhonoured()));
    if (!parity.differences().isEmpty()) {
      warnings.add(
          "parity: backends differ in "
              + String.join("; ", parity.differences())
              + "; the results are marked "
              + Mark.DEGRADED_PAIR.label());
    }
    return warnings;
  }

  /** Returns the options that a citation names. */
  List<String> conditions() {
    return asked.conditions();
  }

  /** The JIT thresholds of the selected benchmarks' nodes, in percent of the JVM's defaults. */
  private List<Long> thresholdPercents() {
    return combinations.stream()
        .map(one -> Math.round(100 * (one.isPaired() ? LatencyByReplicas.THRESHOLDS : 1)))
        .distinct()
        .sorted()
        .toList();
  }

  private static List<String> union(List<String> some, List<String> more) {
    return Stream.concat(some.stream(), more.stream()).distinct().toList();
  }

  /**
   * Returns the run configuration for the given cells. With {@code -foe false}, their settings may
   * be invalid. Their forks will then fail, and the result is empty.
   */
  private Optional<RunConfig> read(List<Cell> cells, long percent, List<ConfigException> refusals) {
    try {
      return Optional.of(read(cells, percent));
    } catch (ConfigException e) {
      if (options.shouldFailOnError().get()) {
        throw e;
      }
      refusals.add(e);
      return Optional.empty();
    }
  }

  private RunConfig read(List<Cell> cells, long thresholdPercent) {
    List<String> keys = new ArrayList<>();
    keys.add(THRESHOLDS + "=" + thresholdPercent);
    keys.add("backend=" + join(cells.stream().map(Cell::backend)));
    keys.add("replicas=" + join(cells.stream().map(Cell::replicas)));
    keys.add("flush=" + join(cells.stream().map(Cell::flush)));
    keys.add("recordBytes=" + cells.stream().mapToInt(Cell::recordBytes).min().orElseThrow());
    if (cells.stream().allMatch(cell -> cell.topology() == Topology.EMBEDDED)) {
      keys.add("topology=embedded");
    }
    // Allow every difference between the backends' settings. A JMH command runs the backends even
    // if their settings differ, and the bundle marks the results with a warning.
    keys.add(
        "allow="
            + join(
                Stream.of(ParityItem.values())
                    .filter(item -> !item.isInherent())
                    .map(ParityItem::key)));
    if (!BackendPath.entries().isEmpty()) {
      keys.add("backendPath=" + join(BackendPath.entries().stream()));
    }
    Map<String, String> settings = new TreeMap<>();
    cells.forEach(
        cell ->
            cell.settings().forEach((key, text) -> settings.put(cell.backend() + "." + key, text)));
    // The benchmark parameter "flush" overrides the backend setting of that name.
    cells.forEach(cell -> settings.remove(cell.backend() + "." + CommonSettings.FLUSH.key()));
    settings.forEach((key, text) -> keys.add(key + "=" + text));
    return new RunConfigReader(Lab.backends()).read(new ConfigSources(null, Map.of(), keys));
  }

  private static String join(Stream<?> items) {
    return items.map(String::valueOf).distinct().collect(Collectors.joining(","));
  }

  /** If the {@code settings} parameter has several values, their texts are joined by "or". */
  private ParitySheet mergedParity() {
    Map<String, List<ParitySheet.Row>> byKey = new LinkedHashMap<>();
    List<Grid.Point> measured =
        combinations.stream()
            .flatMap(one -> one.cells().stream())
            .map(cell -> new Grid.Point(cell.backend(), cell.replicas(), cell.flush()))
            .toList();
    configs.stream()
        .flatMap(config -> ParitySheet.of(config, Lab.backends(), measured).rows().stream())
        .forEach(row -> byKey.computeIfAbsent(row.key(), key -> new ArrayList<>()).add(row));
    return new ParitySheet(byKey.values().stream().map(JmhSettings::merge).toList());
  }

  /**
   * Merges the rows for one key by joining each backend's values. The values stay in order, so if
   * the backends differ under any value of {@code settings}, they also differ in the merged row.
   */
  private static ParitySheet.Row merge(List<ParitySheet.Row> all) {
    List<ParitySheet.Row> rows = all.stream().distinct().toList();
    Map<String, String> texts = new TreeMap<>();
    rows.forEach(
        row ->
            row.values()
                .forEach((backend, text) -> texts.merge(backend, text, (a, b) -> a + " or " + b)));
    boolean isInherent =
        rows.stream().anyMatch(ParitySheet.Row::isInherent)
            && rows.stream().allMatch(row -> row.isInherent() || row.isEqual());
    return new ParitySheet.Row(rows.get(0).key(), texts, isInherent);
  }

  /**
   * Describes the command as a bundle stores it: as a run whose trials are JMH's forks. Each
   * combination has its own load, so the plan itself has no steps and no load.
   */
  RunInputs stored() {
    // Sort embedded cells first. A report takes the topology from the first cell with a given name,
    // and must not omit the ONE JVM label, which warns that the nodes shared a JVM.
    List<Plan.Extra> forks =
        combinations.stream()
            .flatMap(one -> one.cells().stream().flatMap(cell -> forks(cell, one.forks())))
            .distinct()
            .sorted(Comparator.comparing(fork -> fork.cell().topology() != Topology.EMBEDDED))
            .toList();
    LoadSpec noLoad =
        LoadSpec.builder(1).lossRecords(0).linkDelay(options.linkDelay().orElse(null)).build();
    RunConfig config = config();
    Plan plan =
        Planner.plan(Plan.builder("jmh").seed(config.seed()).loadSpec(noLoad))
            .withExtras(forks)
            .withDifferences(parity.differences());
    Map<String, String> files =
        Map.of(JmhPlan.FILE, RunFiles.write(asked), RunFiles.COMMAND, command() + "\n");
    return new RunInputs(config, plan, files, Set.of(), planned.tableWarnings());
  }

  private static Stream<Plan.Extra> forks(Cell cell, int count) {
    return IntStream.range(0, count).mapToObj(fork -> new Plan.Extra(JmhAnalysis.NAME, cell, fork));
  }

  /**
   * Returns the configuration to store in the bundle. It lists JMH's parameters instead of the keys
   * of {@code rvi run}, which have no effect on a JMH command.
   */
  private RunConfig config() {
    RunConfig first = configs.get(0);
    List<Assignment> assignments = new ArrayList<>();
    values.forEach(
        (name, texts) ->
            assignments.add(
                assignment(
                    name,
                    String.join(", ", stored(name, texts)),
                    options.getParameter(name).hasValue())));
    assignments.addAll(options.forkKeys());
    if (combinations.stream().anyMatch(Combination::isPaired)) {
      assignments.add(
          new Assignment(
              THRESHOLDS,
              join(thresholdPercents().stream()),
              new Origin(Origin.Kind.DEFAULT, ""),
              "The JIT thresholds of the nodes, as a percentage of the JVM's defaults.",
              true));
    }
    given.compared().forEach((option, text) -> assignments.add(assignment(option, text, true)));
    boolean hasOneSetting = configs.size() == thresholdPercents().size();
    first.assignments().stream()
        .filter(
            one ->
                one.key().equals("backendPath") || (hasOneSetting && isBackends(one.key(), first)))
        .forEach(assignments::add);
    return first.recordedAs(
        options.output(),
        planned.work(),
        assignments,
        Stream.concat(options.deviations().stream(), unhonoured().stream()).toList());
  }

  /**
   * Returns the keys of the stored configuration file, or empty if the user gave no file. These are
   * the user's settings of the backends, which are all that the repeated command needs from a
   * configuration file, because {@code -p} cannot give a value with a comma.
   */
  Optional<List<Assignment>> input() {
    RunConfig first = configs.get(0);
    List<Assignment> own =
        first.assignments().stream()
            .filter(one -> one.origin().isUsers() && isBackends(one.key(), first))
            .filter(one -> configs.stream().allMatch(other -> other.assignments().contains(one)))
            .toList();
    return options.hasFile() ? Optional.of(own) : Optional.empty();
  }

  /** Returns the backend-specific settings that do not take effect as written. */
  private List<Deviation> unhonoured() {
    return configs.stream()
        .flatMap(
            config -> config.deviations().stream().filter(one -> isBackends(one.key(), config)))
        .distinct()
        .toList();
  }

  private List<String> stored(String name, Collection<String> texts) {
    return texts.stream().map(text -> shared.standIns().value(name, text)).toList();
  }

  private static Assignment assignment(String name, String text, boolean isGiven) {
    Origin origin = new Origin(isGiven ? Origin.Kind.COMMAND_LINE : Origin.Kind.DEFAULT, "");
    return new Assignment("jmh." + name, text, origin, "A parameter or option of JMH.", true);
  }

  private static boolean isBackends(String key, RunConfig config) {
    return config.grid().backends().stream().anyMatch(backend -> key.startsWith(backend + "."));
  }

  /**
   * Returns the command that repeats the run. The command omits the run's directories and hosts.
   */
  private String command() {
    List<String> words = new ArrayList<>(List.of("./rvi", "jmh"));
    if (!options.isDefault()) {
      options.getIncludes().forEach(pattern -> words.add(ShellWords.quoted(pattern)));
    }
    options.getExcludes().forEach(pattern -> words.add("-e " + ShellWords.quoted(pattern)));
    Set<String> names = new TreeSet<>(values.keySet());
    names.removeAll(Set.of(Combination.BACKENDS, Combination.REPLICA_COUNTS));
    names.addAll(Set.of("backend", "replicas"));
    for (String name : names) {
      List<String> texts = stored(name, options.getParameter(name).orElse(List.of()));
      // Skip a parameter if any of its values contains a comma. JMH would split such a value, so it
      // can only be given in the configuration file.
      if (!texts.isEmpty() && texts.stream().noneMatch(text -> text.contains(","))) {
        words.add("-p " + ShellWords.quoted(name + "=" + String.join(",", texts)));
      }
    }
    options
        .forkKeys()
        .forEach(one -> words.add("-p " + ShellWords.quoted(one.key() + "=" + one.text())));
    given.arguments().forEach(argument -> words.add(ShellWords.quoted(argument)));
    return String.join(" ", words) + (options.hasFile() ? " -c input.yaml" : "");
  }
}
