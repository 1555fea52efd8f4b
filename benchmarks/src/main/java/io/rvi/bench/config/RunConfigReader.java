package io.rvi.bench.config;

import io.rvi.api.Flush;
import io.rvi.bench.internal.backend.BackendPath;
import io.rvi.bench.internal.engine.Experiments;
import io.rvi.bench.internal.engine.KeyChecks;
import io.rvi.bench.internal.experiments.durability.DurabilityExperiment;
import io.rvi.bench.internal.experiments.faults.FaultsExperiment;
import io.rvi.bench.internal.experiments.latency.LatencyExperiment;
import io.rvi.bench.internal.experiments.outage.OutageExperiment;
import io.rvi.bench.internal.experiments.rate.RateExperiment;
import io.rvi.bench.internal.experiments.slow.SlowExperiment;
import io.rvi.bench.internal.experiments.tolerance.ToleranceExperiment;
import io.rvi.bench.lab.fault.FaultSchedule;
import io.rvi.bench.lab.link.Delay;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes a {@link RunConfig} of its sources, or says in one line why it cannot be. */
public final class RunConfigReader {
  /**
   * Where a backend has this key, a partition that can never have so many in-sync replicas would
   * refuse every append; so the pair is checked here, against each replica count of the grid.
   */
  private static final String MIN_IN_SYNC = "min.insync.replicas";

  private final List<LogBackend> given;

  /** Creates a reader. */
  public RunConfigReader(Collection<LogBackend> backends) {
    this.given = List.copyOf(backends);
  }

  /**
   * Reads and checks a configuration. Its {@code backendPath} applies to this process until the
   * next configuration is read.
   *
   * @throws ConfigException naming key, origin and what to do
   */
  public RunConfig read(ConfigSources sources) {
    ConfigLayers layers = new ConfigLayers(given, sources);
    RunKeys.all().forEach(layers::value);
    Grid grid = grid(layers);
    LoadShape load =
        new LoadShape(
            layers.value(RunKeys.RECORD_BYTES),
            layers.value(RunKeys.RATE_PER_SECOND),
            layers.value(LatencyExperiment.ARRIVALS),
            layers.value(RunKeys.WARMUP),
            layers.value(RunKeys.WARMUP_MAX),
            layers.value(RunKeys.DURATION),
            layers.value(LatencyExperiment.SATURATION),
            Optional.of(layers.value(LatencyExperiment.LINK_DELAY).strip())
                .filter(text -> !Delay.parse(text).equals(Delay.NONE)),
            layers.value(ToleranceExperiment.CRASHES),
            layers.value(RunKeys.RESUME_MAX));
    RunConfig config =
        new RunConfig(
            layers.value(RunKeys.PRESET),
            grid,
            allowed(layers),
            load,
            experiments(layers, grid.replicas()),
            layers.value(RunKeys.TOPOLOGY),
            layers.value(RunKeys.ZOOKEEPER),
            layers.value(RunKeys.NODE_HEAP),
            layers.value(RunKeys.OPTIMIZING_COMPILER),
            layers.value(RunKeys.JMH),
            faults(layers),
            layers.value(RunKeys.REPETITIONS),
            layers.value(RunKeys.SEED),
            settings(layers, grid),
            path(layers, RunKeys.OUTPUT),
            path(layers, RunKeys.WORK),
            layers.assignments(grid.backends()));
    checkPairs(layers, config);
    ParitySheet.of(config, given).refuseUnless(config.allowed());
    return config;
  }

  private static List<String> allowed(ConfigLayers layers) {
    List<String> items = layers.value(RunKeys.ALLOW).stream().map(String::strip).toList();
    return items.equals(List.of(RunKeys.NOTHING)) ? List.of() : items;
  }

  private static FaultSchedule faults(ConfigLayers layers) {
    String text = layers.value(FaultsExperiment.FAULTS);
    try {
      return FaultSchedule.parse(YamlLayer.value(text), layers.value(RunKeys.SEED));
    } catch (SettingException e) {
      Origin origin =
          layers.sourced(FaultsExperiment.FAULTS.key(), FaultsExperiment.FAULTS).origin();
      throw new ConfigException(ConfigLayers.at(e.key(), origin) + e.complaint());
    } catch (IllegalArgumentException e) {
      throw refusal(layers, FaultsExperiment.FAULTS, String.valueOf(e.getMessage()));
    }
  }

  /** Fills the released record. A new experiment reads its keys with {@link RunConfig#value}. */
  private static ExperimentChoice experiments(ConfigLayers layers, List<Integer> replicas) {
    List<String> minInSync =
        layers.value(ToleranceExperiment.MIN_IN_SYNC).stream().map(String::strip).toList();
    return new ExperimentChoice(
        layers.value(Experiments.KEY).stream()
            .flatMap(
                name ->
                    Arrays.stream(ExperimentKind.values())
                        .filter(kind -> kind.name().equalsIgnoreCase(name)))
            .toList(),
        minInSync.equals(List.of(ToleranceExperiment.AS_SET)) ? List.of() : minInSync,
        layers.value(ToleranceExperiment.LOSS_RECORDS),
        layers.value(OutageExperiment.TRIALS),
        layers.value(OutageExperiment.TRIALS_ELSEWHERE),
        layers.value(OutageExperiment.REPLICAS),
        layers.value(OutageExperiment.RATE),
        layers.value(OutageExperiment.EVENTS),
        layers.value(OutageExperiment.EVENTS_ELSEWHERE),
        new ExperimentChoice.Durability(
            layers.value(DurabilityExperiment.TRIALS),
            layers.value(DurabilityExperiment.REPLICAS),
            layers.value(DurabilityExperiment.FLUSH),
            layers.value(DurabilityExperiment.EVENTS)),
        new ExperimentChoice.Slow(
            layers.value(SlowExperiment.DELAYS),
            layers.value(SlowExperiment.FOLLOWERS),
            layers.value(SlowExperiment.PAUSE),
            layers.value(SlowExperiment.TIME),
            layers.value(SlowExperiment.REPLICAS),
            layers.value(SlowExperiment.LINK_CUT)),
        new ExperimentChoice.Rate(
            layers.value(RateExperiment.RATES),
            layers.value(RateExperiment.TIME),
            layers.value(RateExperiment.LATENCY_MAX),
            layers.value(RateExperiment.STEPS),
            layers.value(RateExperiment.REPLICAS)),
        latency(layers, replicas));
  }

  /** A preset's counts hold as far as they are among {@code replicas}; all where none is. */
  private static ExperimentChoice.Latency latency(ConfigLayers layers, List<Integer> replicas) {
    List<String> counts = layers.value(LatencyExperiment.REPLICAS);
    List<Integer> asked =
        counts.equals(List.of(LatencyExperiment.EVERY))
            ? List.of()
            : counts.stream().map(text -> Integer.parseInt(text.strip())).toList();
    refuseOthers(layers, LatencyExperiment.REPLICAS, asked, replicas);
    return new ExperimentChoice.Latency(
        asked.stream().filter(replicas::contains).toList(),
        layers.value(LatencyExperiment.REPETITIONS));
  }

  /** Refuses what the user asked for and would not get. */
  private static void refuseOthers(
      ConfigLayers layers, Setting<?> setting, List<Integer> asked, List<Integer> replicas) {
    if (layers.isUsers(setting) && !replicas.containsAll(asked)) {
      throw refusal(layers, setting, asked + " must be among replicas " + replicas);
    }
  }

  private static Path path(ConfigLayers layers, Setting<String> setting) {
    String text = layers.value(setting);
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw refusal(
          layers, setting, "\"" + text + "\" is no path on this system: " + e.getReason());
    }
  }

  private Grid grid(ConfigLayers layers) {
    List<String> chosen = layers.value(RunKeys.BACKEND);
    for (String name : chosen) {
      if (!layers.known().backends().contains(name)) {
        throw refusal(
            layers,
            RunKeys.BACKEND,
            "no backend \"" + name + "\"" + Settings.suggestion(name, layers.known().backends()));
      }
    }
    List<Integer> replicas = layers.value(RunKeys.REPLICAS).stream().sorted().toList();
    List<Flush> flushes = layers.value(RunKeys.FLUSH);
    return new Grid(chosen, replicas, flushes, furtherReplicas(layers, replicas));
  }

  /**
   * The counts for flush classes after the first. Who sets {@code flush} alone means every count; a
   * preset's counts hold as far as they are among {@code replicas}.
   */
  private List<Integer> furtherReplicas(ConfigLayers layers, List<Integer> replicas) {
    List<Integer> asked = layers.value(RunKeys.FLUSH_REPLICAS).stream().sorted().toList();
    refuseOthers(layers, RunKeys.FLUSH_REPLICAS, asked, replicas);
    if (!layers.isUsers(RunKeys.FLUSH_REPLICAS) && layers.isUsers(RunKeys.FLUSH)) {
      return replicas;
    }
    return asked.stream().filter(replicas::contains).toList();
  }

  private Map<String, Settings> settings(ConfigLayers layers, Grid grid) {
    for (String name : layers.known().backends()) {
      List<String> keys = layers.usersKeysOf(name);
      if (!grid.backends().contains(name) && !keys.isEmpty()) {
        throw new ConfigException(
            keys.get(0) + ": backend " + name + " is not run; add it to backend or drop the key");
      }
    }
    Map<String, Settings> settings = new LinkedHashMap<>();
    for (LogBackend backend : BackendPath.addTo(given)) {
      String name = backend.name();
      if (grid.backends().contains(name)) {
        settings.put(name, Settings.resolve(backend.settings(), layers.textsOf(name)));
      }
    }
    return settings;
  }

  private void checkPairs(ConfigLayers layers, RunConfig config) {
    LoadShape load = config.load();
    long loadMs = load.warmup().plus(load.duration()).toMillis();
    double appends =
        load.ratePerSecond() * (Math.max(loadMs, config.faultLoad().toMillis()) / 1_000.0);
    if (appends > KeyChecks.APPENDS_MAX) {
      throw config.refusal(
          loadMs < config.faultLoad().toMillis() ? FaultsExperiment.FAULTS : RunKeys.DURATION,
          "at this ratePerSecond more than "
              + KeyChecks.APPENDS_MAX
              + " appends a repetition; lower one of them");
    }
    Experiments.all().forEach(experiment -> experiment.check(config));
    for (String name : config.grid().backends()) {
      Settings settings = config.settingsOf(name);

      int bytesMax = settings.get(CommonSettings.RECORD_BYTES_MAX);
      if (config.load().recordBytes() > bytesMax) {
        throw config.refusal(
            RunKeys.RECORD_BYTES,
            config.load().recordBytes()
                + " bytes exceed record.bytes.max of "
                + name
                + ", "
                + bytesMax
                + " bytes; raise that or lower this");
      }
      checkMinInSync(layers, config, name, settings);
    }
  }

  private void checkMinInSync(
      ConfigLayers layers, RunConfig config, String name, Settings settings) {
    String key = name + "." + MIN_IN_SYNC;
    layers
        .known()
        .find(key)
        .ifPresent(
            setting -> {
              int least = ((Number) settings.get(setting)).intValue();
              int fewest = config.grid().replicas().get(0);
              if (least > fewest) {
                throw new ConfigException(
                    ConfigLayers.at(key, layers.sourced(key, setting).origin())
                        + least
                        + " exceeds replicas "
                        + fewest
                        + ": no append could ever be acknowledged; lower it or drop that replica"
                        + " count");
              }
            });
  }

  private static ConfigException refusal(
      ConfigLayers layers, Setting<?> setting, String complaint) {
    return new ConfigException(
        ConfigLayers.at(setting.key(), layers.sourced(setting.key(), setting).origin())
            + complaint);
  }
}
