package io.rvi.bench.run;

import io.rvi.api.Flush;
import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.config.ConfigLayers;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.Deviation;
import io.rvi.bench.config.FaultsKey;
import io.rvi.bench.config.GivenValues;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.HostKeys;
import io.rvi.bench.config.Input;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.KeyReader;
import io.rvi.bench.config.Misfit;
import io.rvi.bench.config.OneJvm;
import io.rvi.bench.config.ParitySheet;
import io.rvi.bench.config.Problems;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.config.WorkloadKeys;
import io.rvi.bench.fault.FaultSchedule;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.lab.BackendPath;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.remote.HostSpec;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import io.rvi.spi.server.ServerBackend;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a {@link RunConfig} from its sources, or lists what is wrong with them. */
public final class RunConfigReader implements KeyReader {
  private final List<LogBackend> given;

  public RunConfigReader(Collection<LogBackend> backends) {
    this.given = List.copyOf(backends);
  }

  /**
   * Reads and checks a configuration. Its {@code backendPath} applies to this process until the
   * next configuration is read.
   *
   * @throws ConfigException naming the key, its origin and the remedy
   */
  public RunConfig read(ConfigSources sources) {
    return read(sources, sources.readFile(), note -> {});
  }

  /**
   * Reads and checks a configuration whose file the caller has already read.
   *
   * @param notes a callback for warnings about the keys, environment variables and workload-file
   *     fields that do not take effect as written
   */
  public RunConfig read(ConfigSources sources, @Nullable ConfigFile file, Consumer<String> notes) {
    Problems problems = new Problems();
    ConfigLayers layers =
        new ConfigLayers(given, command(Map.of(), List.of()), sources, file, problems);
    layers.checkBackends(problems);
    layers.share(layers.value(RunKeys.BACKEND), problems);
    FaultSchedule faults =
        FaultsKey.read(layers.value(FaultsKey.KEY), layers.origin(FaultsKey.KEY.key()), problems)
            .withSeed(layers.value(RunKeys.SEED));
    // Check combinations of values only if every value is valid by itself.
    problems.throwIfAny();
    layers.embedIfNeeded(selected(layers.value(RunKeys.BACKEND)), !faults.entries().isEmpty());
    List<Deviation> deviations = new ArrayList<>(layers.deviations());
    int hosts = hosts(layers, deviations);
    Grid grid = grid(layers, hosts, deviations);
    KeyChecks.limitCells(
        grid.points().stream().mapToDouble(point -> layers.sweepOf(point.backend()).size()).sum()
            * layers.value(RunKeys.RECORD_BYTES).size());
    if (!layers.isUsers(Experiments.KEY)) {
      OwnGrids.follow(layers, grid.replicas());
    }
    deviations.addAll(UnusedKeys.of(layers, selected(grid)));
    if (Experiments.named(layers.value(Experiments.KEY)).stream()
        .anyMatch(one -> one.keys().contains(OneJvm.KEY))) {
      deviations.addAll(layers.lostShortcuts());
    }
    RunConfig config =
        new RunConfig(
            layers.value(RunKeys.PRESET),
            grid,
            allowed(layers),
            OwnGrids.clusterSizes(layers, grid, faults),
            OwnGrids.flushes(layers, grid),
            layers.value(RunKeys.TOPOLOGY),
            layers.value(RunKeys.ZOOKEEPER),
            layers.value(RunKeys.NODE_HEAP),
            layers.value(RunKeys.OPTIMIZING_COMPILER),
            layers.value(RunKeys.COMPILE_THRESHOLD_PERCENT) / 100.0,
            faults,
            layers.value(RunKeys.REPETITIONS),
            layers.value(RunKeys.SEED),
            settings(layers, grid),
            Path.of(layers.expand(layers.value(RunKeys.OUTPUT))),
            Path.of(layers.expand(layers.value(RunKeys.WORK))),
            layers.assignments(grid.backends()),
            deviations);
    checkCombinations(layers, config, problems);
    ParitySheet.of(config, given).refuseUnless(config.allowed());
    if (config.topology().isRemote()) {
      HostLimits.check(config, hosts);
    }
    Deviation.notes(deviations).forEach(notes);
    return config;
  }

  @Override
  public List<Setting<?>> runKeys() {
    return Experiments.runKeys();
  }

  @Override
  public List<Assignment> readGiven(
      ConfigSources sources, List<Input> weakest, Consumer<Deviation> deviations) {
    Problems problems = new Problems();
    ConfigLayers.Command command =
        new ConfigLayers.Command(
            Experiments.runKeys(), GivenValues.ONLY_ONE, any -> true, weakest, Map.of(), List.of());
    ConfigLayers layers = new ConfigLayers(given, command, sources, sources.readFile(), problems);
    layers.share(layers.backends(), problems);
    problems.throwIfAny();
    // Such a command compares no backends.
    layers.deviations().stream()
        .filter(one -> one.kind() != Deviations.Kind.UNEQUAL)
        .forEach(deviations);
    return layers.assignments(layers.backends()).stream()
        .filter(one -> one.origin().isUsers())
        .toList();
  }

  /**
   * Describes a command that runs experiments.
   *
   * @param overridden the keys that JMH options override, each mapped to its option
   * @param chosen the backends that a JMH option selects; empty if the sources select them
   */
  public static ConfigLayers.Command command(
      Map<Setting<?>, String> overridden, Collection<String> chosen) {
    return new ConfigLayers.Command(
        Experiments.runKeys(),
        ListAdvice::of,
        layers ->
            Experiments.all().stream()
                .anyMatch(one -> one.recordsEveryAppend() && runs(layers, one)),
        List.of(),
        overridden,
        chosen);
  }

  /** Whether an experiment is selected or, if it cannot be, is turned on by one of its keys. */
  private static boolean runs(ConfigLayers layers, Experiment one) {
    return one.isSelectable()
        ? layers.value(Experiments.KEY).contains(one.name())
        : one.keys().stream().anyMatch(key -> layers.isUsers(key));
  }

  /**
   * Returns the largest replica count that the configured hosts allow, which is unlimited for a
   * local topology.
   */
  private static int hosts(ConfigLayers layers, List<Deviation> deviations) {
    Topology topology = layers.value(RunKeys.TOPOLOGY);
    for (Setting<?> key : HostKeys.ALL) {
      if (!layers.isUsers(key) || HostKeys.of(topology).contains(key)) {
        continue;
      }
      String needed = HostKeys.topologyOf(key);
      if (!layers.isUsers(RunKeys.TOPOLOGY)) {
        throw new ConfigException(
            layers.at(key) + "applies only to topology " + needed + "; set topology=" + needed);
      }
      deviations.add(
          Deviation.unused(key.key(), layers.origin(key.key()), "the topology is not " + needed));
    }
    if (!topology.isRemote()) {
      return Integer.MAX_VALUE;
    }
    Set<Deviation> partial = new LinkedHashSet<>();
    List<HostSpec> hosts =
        HostKeys.hosts(
            topology,
            layers,
            (key, reason) ->
                partial.add(
                    new Deviation(
                        key.key(), layers.origin(key.key()), Deviations.Kind.UNSUPPORTED, reason)));
    deviations.addAll(partial);
    return hosts.size();
  }

  private static List<String> allowed(ConfigLayers layers) {
    List<String> items = layers.value(RunKeys.ALLOW).stream().map(String::strip).toList();
    return items.equals(List.of(RunKeys.NOTHING)) ? List.of() : items;
  }

  /**
   * Builds the grid of cells. The first value of {@code flush} runs at every replica count, and the
   * others run at the counts that are in both {@code flushReplicas} and {@code replicas}. If the
   * user sets {@code flush} but not {@code flushReplicas}, every value runs at every count. So does
   * {@code none}, if a backend cannot sync and the user did not set {@code flush}.
   */
  private Grid grid(ConfigLayers layers, int hosts, List<Deviation> deviations) {
    List<Integer> replicas = layers.value(RunKeys.REPLICAS).stream().sorted().toList();
    // Of the user's own counts, the plan skips only the cells that cannot reach their min ISR.
    boolean isUsers = layers.isUsers(RunKeys.REPLICAS);
    int minInSync = isUsers ? 0 : layers.usersMinInSync(layers.value(RunKeys.BACKEND));
    Optional<FewerReplicas> fewer =
        FewerReplicas.of(replicas, minInSync, hosts, isUsers ? "the" : "the preset's");
    if (fewer.isPresent()) {
      String key = RunKeys.REPLICAS.key();
      deviations.add(
          new Deviation(key, layers.origin(key), Deviations.Kind.REDUCED, fewer.get().reason()));
      replicas = fewer.get().kept();
    }

    List<String> backends = backends(layers, deviations);
    Set<Flush> flushes = new LinkedHashSet<>(layers.value(RunKeys.FLUSH));
    boolean needsNone =
        !layers.isUsers(RunKeys.FLUSH)
            && selected(backends).stream()
                .anyMatch(one -> new BackendSupport(one).lacks(Flush.GROUP).isPresent());
    if (needsNone) {
      flushes.add(Flush.NONE);
    }
    List<Integer> further =
        (needsNone || layers.isUsers(RunKeys.FLUSH)) && !layers.isUsers(RunKeys.FLUSH_REPLICAS)
            ? replicas
            : replicas.stream().filter(layers.value(RunKeys.FLUSH_REPLICAS)::contains).toList();
    return new Grid(backends, replicas, List.copyOf(flushes), further);
  }

  private List<String> backends(ConfigLayers layers, List<Deviation> deviations) {
    List<String> names = new ArrayList<>(layers.value(RunKeys.BACKEND));
    String key = RunKeys.BACKEND.key();
    for (LogBackend backend : given) {
      String name = backend.name();
      if (!layers.isUsers(RunKeys.BACKEND)
          && names.contains(name)
          && backend instanceof ServerBackend servers) {
        Optional<String> why =
            servers.leftOutOfPresets(Settings.resolve(backend.settings(), layers.textsOf(name)));
        if (why.isPresent()) {
          names.remove(name);
          String reason = name + " is left out: " + why.get();
          deviations.add(new Deviation(key, layers.origin(key), Deviations.Kind.REDUCED, reason));
        }
      }
    }
    return names;
  }

  private List<LogBackend> selected(Grid grid) {
    return selected(grid.backends());
  }

  private List<LogBackend> selected(List<String> names) {
    return BackendPath.addTo(given).stream()
        .filter(backend -> names.contains(backend.name()))
        .toList();
  }

  private Map<String, Settings> settings(ConfigLayers layers, Grid grid) {
    Map<String, Settings> settings = new LinkedHashMap<>();
    for (LogBackend backend : selected(grid)) {
      String name = backend.name();
      settings.put(name, Settings.resolve(backend.settings(), layers.textsOf(name)));
    }
    return settings;
  }

  private void checkCombinations(ConfigLayers layers, RunConfig config, Problems problems) {
    List<Integer> further = config.value(RunKeys.FLUSH_REPLICAS);
    problems.check(() -> KeyChecks.requireAmongReplicas(config, RunKeys.FLUSH_REPLICAS, further));
    Duration load = config.value(RunKeys.WARMUP).plus(config.value(RunKeys.DURATION));
    Experiments.named(config.value(Experiments.KEY)).stream()
        .filter(Experiment::recordsEveryAppend)
        .limit(1)
        .forEach(
            one ->
                problems.check(
                    () -> KeyChecks.limitAppends(config, one.name(), RunKeys.DURATION, load)));
    problems.check(() -> WorkloadKeys.layout(config));
    problems.check(() -> checkFsyncDelay(config));
    Experiments.all().forEach(experiment -> problems.check(() -> experiment.check(config)));
    boolean hasCell =
        selected(config.grid()).stream()
            .anyMatch(one -> misfit(config, one, config.settingsOf(one.name())).isEmpty());
    for (LogBackend backend : selected(config.grid())) {
      String name = backend.name();
      try {
        for (Map<String, String> texts : layers.sweepOf(name)) {
          checkClusters(config, backend, Settings.resolve(backend.settings(), texts), hasCell);
        }
      } catch (SettingException first) {
        for (SettingException e :
            Stream.concat(Stream.of(first), first.others().stream()).toList()) {
          String own = name + "." + e.key();
          boolean shared = layers.origin(e.key()).isUsers() && !layers.origin(own).isUsers();
          boolean ofRun = e.key().equals(RunKeys.RECORD_BYTES.key());
          String key = shared || ofRun ? e.key() : own;
          String cause =
              layers.origin(key).isUsers() ? "" : cause(layers, config, backend, e.key(), hasCell);
          problems.add(cause + layers.at(key) + e.complaint());
        }
      }
    }
    problems.throwIfAny();
  }

  private void checkFsyncDelay(RunConfig config) {
    if (!FsyncDelay.delays(config.value(FsyncDelay.KEY))) {
      return;
    }
    if (config.value(OneJvm.KEY)) {
      throw config.refusal(FsyncDelay.KEY, "needs server JVMs; set latencyInOneJvm=false");
    }
    for (LogBackend backend : selected(config.grid())) {
      Optional<String> why = new BackendSupport(backend).lacksFsyncDelay(config.topology());
      if (why.isPresent()) {
        throw config.refusal(FsyncDelay.KEY, why.get());
      }
    }
  }

  /**
   * Throws if the settings contradict each other. A misfit is an error only if the run has no cell,
   * because the plan otherwise skips it.
   */
  private static void checkClusters(
      RunConfig config, LogBackend backend, Settings settings, boolean hasCell) {
    Optional<Misfit> misfit = hasCell ? Optional.empty() : misfit(config, backend, settings);
    if (misfit.isPresent()) {
      throw new SettingException(misfit.get().key(), misfit.get().complaint());
    }
    BackendSupport support = new BackendSupport(backend);
    for (Grid.Point point : config.grid().points()) {
      if (support.lacks(point.flush()).isEmpty()) {
        KeyChecks.checkSettings(
            backend, support.withFlush(settings, point.flush()), point.replicas());
      }
    }
  }

  /** Returns why not even the smallest record fits the largest cluster, or empty if it does. */
  private static Optional<Misfit> misfit(RunConfig config, LogBackend backend, Settings settings) {
    int replicas = Collections.max(config.clusterSizes());
    return Misfit.of(backend, settings, replicas, config.recordSizes().get(0));
  }

  /**
   * Returns the start of the error message for a rejected default value. A default has no source
   * line, so the message points to the conflicting key that the user set. A key conflicts if
   * removing it makes the default acceptable.
   */
  private static String cause(
      ConfigLayers layers, RunConfig config, LogBackend backend, String refused, boolean hasCell) {
    Map<String, String> given = config.settingsOf(backend.name()).given();
    for (String other : new TreeSet<>(given.keySet())) {
      String own = backend.name() + "." + other;
      String typed = layers.origin(own).isUsers() ? own : other;
      Map<String, String> rest = new TreeMap<>(given);
      rest.remove(other);
      if (layers.origin(typed).isUsers() && !refuses(config, backend, rest, refused, hasCell)) {
        return layers.at(typed) + "conflicts with ";
      }
    }
    return "";
  }

  private static boolean refuses(
      RunConfig config,
      LogBackend backend,
      Map<String, String> given,
      String key,
      boolean hasCell) {
    try {
      checkClusters(config, backend, Settings.resolve(backend.settings(), given), hasCell);
      return false;
    } catch (SettingException e) {
      return e.key().equals(key);
    }
  }
}
