package io.rvi.bench.cli.jmh;

import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigLayers;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.Deviation;
import io.rvi.bench.config.FlushChoices;
import io.rvi.bench.config.HostKeys;
import io.rvi.bench.config.JmhIterations;
import io.rvi.bench.config.JmhRequest;
import io.rvi.bench.config.KeyNames;
import io.rvi.bench.config.OneJvm;
import io.rvi.bench.config.Origin;
import io.rvi.bench.config.Problems;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.config.WorkloadKeys;
import io.rvi.bench.experiment.latency.LatencyExperiment;
import io.rvi.bench.experiment.outage.OutageExperiment;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.remote.HostSpec;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Translates the configuration keys that describe a cluster and its load into JMH parameters. A key
 * that the user did not set leaves the benchmark's default alone, and an explicit {@code -p} wins.
 */
public final class JmhParameters {
  /**
   * The keys of a run that apply to every fork, although no benchmark declares them as parameters,
   * each with a test of whether its value has any effect. {@code -p} accepts these keys, a fork can
   * read them, and the bundle records them.
   */
  public static final Map<Setting<?>, Predicate<String>> FORK_KEYS =
      Map.of(
          FsyncDelay.KEY,
          FsyncDelay::delays,
          CellKeys.ROUND_TRIP,
          text -> CellKeys.linkDelay(text).isPresent(),
          RunKeys.P99_LIMIT,
          text -> !RunKeys.P99_LIMIT.parse(text).isZero());

  /** Maps JMH parameters to the corresponding keys of a workload file. */
  private static final Map<String, Setting<?>> WORKLOAD =
      Map.of(
          "partitions", WorkloadKeys.PARTITIONS,
          "producers", WorkloadKeys.PRODUCERS,
          "consumers", WorkloadKeys.CONSUMERS,
          "recordBytes", RunKeys.RECORD_BYTES,
          "ratePerSecond", RunKeys.RATE_PER_SECOND,
          "seconds", RunKeys.DURATION,
          "warmUpSeconds", RunKeys.WARMUP);

  /**
   * Hints for the keys that JMH does not read. Each hint says what to use instead, or when the key
   * applies.
   */
  private static final Map<String, String> EQUIVALENTS =
      Map.of(
          OutageExperiment.EVENTS.key(), "Failover takes its events from -p event",
          OutageExperiment.TRIALS.key(), "Failover takes its number of trials from -i",
          CellKeys.OUTAGE_RATE.key(), "it applies only if Failover runs alone",
          CellKeys.LATENCY_REPETITIONS.key(),
              "it applies only if it is above 0 and no failure benchmark is selected",
          OneJvm.KEY.key(), "topology=embedded runs all nodes in one JVM");

  private final ConfigLayers layers;
  private final JmhIterations iterations;
  private final Function<String, Collection<String>> explicit;
  private final Map<String, List<String>> values = new TreeMap<>();
  private final Set<String> used = new HashSet<>();
  private final List<Deviation> unhonoured = new ArrayList<>();

  /**
   * Reads and checks a configuration for a known set of benchmarks, and also computes their {@link
   * #iterations}.
   */
  public JmhParameters(
      Collection<LogBackend> backends,
      ConfigSources sources,
      Function<String, Collection<String>> explicit,
      JmhRequest request) {
    Problems problems = new Problems();
    Map<Setting<?>, String> overridden = new HashMap<>();
    WORKLOAD.forEach(
        (parameter, key) -> {
          if (!explicit.apply(parameter).isEmpty()) {
            overridden.put(key, "-p " + parameter);
          }
        });
    List<String> chosen = explicit.apply("backend").stream().map(SettingType.NAME::parse).toList();
    this.layers =
        new ConfigLayers(
            backends,
            RunConfigReader.command(overridden, chosen),
            sources,
            sources.readFile(),
            problems);
    if (explicit.apply("backend").isEmpty()) {
      layers.checkBackends(problems);
    }
    this.explicit = explicit;
    layers.share(backends(), problems);
    UnappliedKeys.refuse(layers, request, problems);
    problems.throwIfAny();
    used.add(RunKeys.BACKEND_PATH.key());
    map("backend", RunKeys.BACKEND, names -> names);
    map("replicas", RunKeys.REPLICAS, JmhParameters::texts);
    map("flush", RunKeys.FLUSH, JmhParameters::texts);
    if (request.benchmarks().stream().anyMatch(one -> one.parameters().contains("deployments"))) {
      map("deployments", FlushChoices.KEY, choices -> choices);
      map(LatencyExperiment.BASELINE.key(), LatencyExperiment.BASELINE, on -> texts(List.of(on)));
    }
    map("recordBytes", RunKeys.RECORD_BYTES, JmhParameters::texts);
    map("topology", RunKeys.TOPOLOGY, topology -> texts(List.of(topology)));
    map("dataDir", RunKeys.WORK, work -> List.of(layers.expand(work)));
    WorkloadKeys.LAYOUT.forEach(key -> map(key.key(), key, count -> texts(List.of(count))));
    used.add(WorkloadKeys.FILE.key());
    FORK_KEYS.keySet().forEach(key -> used.add(key.key()));
    JmhLoad load = new JmhLoad(layers, request, explicit);
    values.putAll(load.values());
    used.addAll(load.keys());
    unhonoured.addAll(load.deviations());
    iterations = load.iterations();
    mapSettings();
    mapHosts();
  }

  private void mapHosts() {
    Collection<String> topologies =
        values.getOrDefault("topology", List.copyOf(explicit.apply("topology")));
    List<Topology> remote =
        Stream.of(Topology.values())
            .filter(Topology::isRemote)
            .filter(
                one ->
                    topologies.stream().anyMatch(name -> name.strip().equalsIgnoreCase(one.name())))
            .toList();
    if (remote.size() > 1) {
      throw new ConfigException("-p topology: hosts and kubernetes need separate runs; give one");
    }
    for (Topology topology : remote) {
      HostKeys.of(topology).forEach(key -> used.add(key.key()));
      List<HostSpec> hosts =
          HostKeys.hosts(
              topology, layers, (key, reason) -> add(key, Deviations.Kind.UNSUPPORTED, reason));
      values.put("hostsFile", List.of(HostSpec.write(hosts).toString()));
    }
  }

  /**
   * Returns the configured values of each JMH parameter. In the {@code settings} parameter,
   * settings from the command line belong after the configured ones.
   */
  public Map<String, List<String>> values() {
    return Map.copyOf(values);
  }

  /** Returns the configured forks and iterations, except for those that the command line sets. */
  public JmhIterations iterations() {
    return iterations;
  }

  /** Returns the requested settings that do not take effect as written. */
  public List<Deviation> deviations() {
    return Stream.of(layers.deviations(), unhonoured, unused()).flatMap(List::stream).toList();
  }

  private void add(Setting<?> key, Deviations.Kind kind, String reason) {
    unhonoured.add(new Deviation(key.key(), layers.origin(key.key()), kind, reason));
  }

  private List<Deviation> unused() {
    return layers.assignments(layers.backends()).stream()
        .filter(given -> given.origin().isUsers() && !used.contains(given.key()))
        .map(
            given ->
                new Deviation(
                    given.key(), given.origin(), Deviations.Kind.UNUSED, whyUnused(given.key())))
        .toList();
  }

  /**
   * Returns the directory for result bundles. Calling this method marks the key as used, so that it
   * causes no warning.
   */
  public Path output() {
    used.add(RunKeys.OUTPUT.key());
    return Path.of(layers.expand(layers.value(RunKeys.OUTPUT)));
  }

  /**
   * Returns the values of those {@link #FORK_KEYS} that have an effect, in the order of their keys.
   */
  public List<Assignment> forkKeys() {
    Origin origin = new Origin(Origin.Kind.COMMAND_LINE, "");
    return layers.assignments(List.of()).stream()
        .filter(one -> one.origin().isUsers())
        .filter(
            one ->
                FORK_KEYS.entrySet().stream()
                    .anyMatch(
                        key ->
                            key.getKey().key().equals(one.key())
                                && key.getValue().test(one.text())))
        .sorted(Comparator.comparing(Assignment::key))
        .map(one -> new Assignment(one.key(), one.text(), origin, one.meaning(), true))
        .toList();
  }

  /** One warning for each key that the user set and that does not take full effect. */
  public List<String> warnings() {
    return Stream.of(
            Deviation.notes(layers.deviations()).stream(),
            Deviation.notes(unhonoured).stream(),
            unused().stream().map(one -> layers.at(one.key()) + one.reason()))
        .flatMap(Function.identity())
        .toList();
  }

  /** Says how to set a key of a run that {@code -p} does not take, or that JMH does not use it. */
  public String advice(String key) {
    boolean mayApply =
        Stream.of(RunKeys.PRESET, CellKeys.OUTAGE_RATE, CellKeys.LATENCY_REPETITIONS)
            .anyMatch(one -> one.key().equals(key));
    return used.contains(key) || mayApply
        ? "set the variable %s, or put %s in a file and pass it with -c"
            .formatted(KeyNames.variable(key), key)
        : key + " is a key of \"rvi run\" and is " + whyUnused(key);
  }

  private String whyUnused(String key) {
    for (Setting<?> host : HostKeys.ALL) {
      if (host.key().equals(key)) {
        return "not used, because the topology is not " + HostKeys.topologyOf(host);
      }
    }
    if (key.equals(RunKeys.OUTPUT.key())) {
      return "not used, because only \"rvi jmh\" writes a bundle";
    }
    if (key.equals(RunKeys.PRESET.key())) {
      return "JMH uses only the preset's backend settings";
    }
    return layers.backends().stream().anyMatch(backend -> key.startsWith(backend + "."))
        ? "not used, because that backend is not selected"
        : "not used by JMH; "
            + EQUIVALENTS.getOrDefault(key, "-lp lists the parameters that -p can set");
  }

  private <T> void map(String parameter, Setting<T> setting, Function<T, List<String>> texts) {
    used.add(setting.key());
    if (!layers.isUsers(setting)) {
      return;
    }
    List<String> configured = texts.apply(layers.value(setting));
    List<String> given = explicit.apply(parameter).stream().map(String::strip).toList();
    if (given.isEmpty()) {
      values.put(parameter, configured);
    } else if (!Set.copyOf(texts(given)).equals(Set.copyOf(texts(configured)))
        && layers.deviations().stream().noneMatch(one -> one.key().equals(setting.key()))) {
      add(setting, Deviations.Kind.OVERRIDDEN, "overridden by -p " + parameter);
    }
  }

  private static List<String> texts(List<?> items) {
    return items.stream().map(item -> item.toString().toLowerCase(Locale.ROOT)).toList();
  }

  private Collection<String> backends() {
    return explicit.apply("backend").isEmpty()
        ? layers.value(RunKeys.BACKEND)
        : explicit.apply("backend").stream().map(SettingType.NAME::parse).toList();
  }

  /**
   * Builds the values of the {@code settings} parameter. Each value contains the settings of all
   * backends, because JMH runs every combination of parameters. A sweep of min ISR produces one
   * value per step. A backend with fewer steps than the others repeats its last step.
   */
  private void mapSettings() {
    ConfigLayers.COMMON.forEach(setting -> used.add(setting.key()));
    backends().forEach(backend -> used.addAll(layers.keysOf(backend)));
    int steps = backends().stream().mapToInt(one -> layers.sweepOf(one).size()).max().orElse(1);
    List<String> texts = IntStream.range(0, steps).mapToObj(this::settingsAt).toList();
    if (!texts.get(0).isEmpty()) {
      values.put("settings", texts);
    }
  }

  private String settingsAt(int step) {
    List<String> settings = new ArrayList<>();
    for (String backend : backends()) {
      List<Map<String, String>> sweep = layers.sweepOf(backend);
      sweep
          .get(Math.min(step, sweep.size() - 1))
          .forEach((key, text) -> settings.add(setting(backend, key, text)));
    }
    return String.join(";", settings);
  }

  private static String setting(String backend, String key, String text) {
    if (text.contains(";")) {
      throw new ConfigException(
          backend
              + "."
              + key
              + ": a semicolon separates settings in JMH; remove it from the value");
    }
    return backend + ":" + key + "=" + text;
  }
}
