package io.rvi.bench.attach;

import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.Deviation;
import io.rvi.bench.config.Input;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.Origin;
import io.rvi.bench.config.Problems;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.config.WorkloadKeys;
import io.rvi.bench.config.YamlNode;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of {@code rvi attach}. It has a subset of the keys of {@code rvi run}, with
 * defaults that suit a cluster that is in use.
 */
public final class AttachConfig {
  private static final int ROUNDS = 10;
  private static final int SWEPT_RATE_MIN = 10;
  private static final int SWEPT_RATE_MAX = 100_000;

  private static final List<String> KEYS =
      List.of(
          "preset",
          "replicas",
          "recordBytes",
          "ratePerSecond",
          "arrivals",
          "partitions",
          "producers",
          "consumers",
          "workload",
          "warmup",
          "warmupMax",
          "duration",
          "repetitions",
          "rates",
          "rateTime",
          "rateLatencyMax",
          "outageTrials",
          "resumeMax",
          "seed",
          "output");

  /**
   * The default values. By default there is only one fault trial, because rvi may be unable to see
   * whether other topics have recovered.
   */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "replicas", "3",
          "ratePerSecond", "1000",
          "partitions", "6",
          "warmup", "2s",
          "warmupMax", "3min",
          "duration", "10s",
          "repetitions", "5",
          "rateTime", "30s",
          "outageTrials", "1",
          "resumeMax", "60s");

  private static final Map<String, String> SMOKE =
      Map.of(
          "ratePerSecond", "100",
          "warmup", "1s",
          "warmupMax", "0ms",
          "duration", "2s",
          "repetitions", "1",
          "rateTime", "2s");

  /**
   * For each key, the value that turns off the latency measurement, the rate sweep or the faults.
   */
  private static final Map<String, String> OFF =
      Map.of("repetitions", "0", "rates", "none", "outageTrials", "0");

  private final Map<String, Assignment> values = new LinkedHashMap<>();
  private final List<Deviation> deviations = new ArrayList<>();
  private final @Nullable Duration watch;
  private final String home;

  /**
   * Reads the keys, or throws a {@link ConfigException}.
   *
   * @param watch how long to watch the clusters during the user's own maintenance, or null if the
   *     run measures latency, rates and faults instead
   */
  public AttachConfig(
      TargetsFile file,
      ConfigSources sources,
      Collection<LogBackend> backends,
      @Nullable Duration watch) {
    this.watch = watch;
    this.home = UserPaths.home(sources.environment());
    Problems problems = new Problems();
    for (Assignment given : read(file, sources, new RunConfigReader(backends))) {
      if (KEYS.contains(given.key())) {
        values.put(given.key(), given);
      } else if (given.origin().kind() == Origin.Kind.ENVIRONMENT) {
        deviations.add(Deviation.unused(given.key(), given.origin(), "attach starts no cluster"));
      } else {
        problems.add(given.key(), given.origin(), "does not apply to attach, which takes " + KEYS);
      }
    }
    problems.throwIfAny();
    addDefaults();
    check(problems);
    if (watch == null
        && isOff("repetitions")
        && (!isOff("rates") || file.targets().stream().allMatch(one -> faultTrials(one) == 0))) {
      problems.add(at("repetitions") + "0 runs only the faults, so it needs a fault and no rates");
    }
    problems.throwIfAny();
  }

  /**
   * Returns the user's assignments, lowest precedence first. The values in {@link #OFF} are handled
   * here, because the reader for {@code rvi run} would reject them.
   */
  private List<Assignment> read(TargetsFile file, ConfigSources sources, RunConfigReader reader) {
    List<Assignment> all = new ArrayList<>();
    List<Input> keys = new ArrayList<>();
    for (Input one : file.keys()) {
      if (one.value() instanceof YamlNode.Scalar value && value.text().equals(OFF.get(one.key()))) {
        all.add(assign(one.key(), value.text(), one.origin()));
      } else {
        keys.add(one);
      }
    }
    List<String> properties = new ArrayList<>();
    Map<String, Assignment> strongest = new LinkedHashMap<>();
    for (String property : sources.properties()) {
      String[] parts = property.strip().split("\\s*=\\s*", 2);
      if (parts.length == 2 && parts[1].equals(OFF.get(parts[0]))) {
        strongest.put(
            parts[0], assign(parts[0], parts[1], new Origin(Origin.Kind.COMMAND_LINE, "-P")));
      } else {
        strongest.remove(parts[0]);
        properties.add(property);
      }
    }
    all.addAll(
        reader.readGiven(
            new ConfigSources(null, sources.environment(), properties), keys, deviations::add));
    all.addAll(strongest.values());
    return all;
  }

  private static Assignment assign(String key, String text, Origin origin) {
    return new Assignment(
        key, text, origin, setting(key).meaning(), !KeyChecks.isFreeText(setting(key)));
  }

  private boolean isOff(String key) {
    return assignment(key).text().equals(OFF.get(key));
  }

  /** Raises the default number of partitions, so that each broker can lead one. */
  public void cover(int brokers) {
    Origin origin = assignment("partitions").origin();
    if (!origin.isUsers() && brokers > number("partitions")) {
      values.put(
          "partitions",
          assign(
              "partitions",
              String.valueOf(Math.min(brokers, WorkloadKeys.PARTITIONS_MAX)),
              origin));
    }
  }

  private void addDefaults() {
    Assignment preset = values.get("preset");
    if (preset != null && !preset.text().equalsIgnoreCase("smoke")) {
      throw new ConfigException(at("preset") + "attach has only the preset smoke");
    }
    if (values.containsKey("warmup")) {
      // As in rvi run, an explicit warm-up length replaces the automatic warm-up.
      putDefault("warmupMax", "0ms", Origin.Kind.DEFAULT);
    }
    if (preset != null) {
      SMOKE.forEach((key, text) -> putDefault(key, text, Origin.Kind.PRESET));
    }
    for (String key : KEYS) {
      if (!key.equals("preset") && !key.equals("rates")) {
        putDefault(
            key, DEFAULTS.getOrDefault(key, setting(key).defaultText()), Origin.Kind.DEFAULT);
      }
    }
    int base = number("ratePerSecond");
    String ladder =
        (preset == null ? Stream.of(2, 4, 8) : Stream.of(2))
            .map(factor -> Math.min(SWEPT_RATE_MAX, Math.max(SWEPT_RATE_MIN, factor * base)))
            .distinct()
            .map(String::valueOf)
            .collect(Collectors.joining(", "));
    putDefault("rates", isOff("repetitions") ? "none" : ladder, Origin.Kind.DEFAULT);
  }

  private void putDefault(String key, String text, Origin.Kind kind) {
    Origin origin = new Origin(kind, kind == Origin.Kind.PRESET ? "smoke" : "");
    values.putIfAbsent(key, assign(key, text, origin));
  }

  private void check(Problems problems) {
    if (numbers("replicas").size() > 1) {
      problems.add(at("replicas") + "attach measures one replica count; give one");
    }
    if (numbers("recordBytes").size() > 1) {
      problems.add(at("recordBytes") + "attach measures one record size; give one");
    }
    if (number("consumers") > number("partitions")) {
      problems.add(
          at("consumers")
              + WorkloadKeys.tooManyConsumers(number("consumers"), number("partitions")));
    }
    int base = number("ratePerSecond");
    if (base > Loads.RECORDED_RATE_MAX) {
      problems.add(at("ratePerSecond") + "attach takes at most " + Loads.RECORDED_RATE_MAX);
    } else if (watch != null) {
      limit(problems, "--watch: ", base, watch.plus(control()));
    } else {
      limit(problems, at("duration"), base, time("warmup").plus(time("duration")));
      numbers("rates").forEach(one -> limit(problems, at("rateTime"), one, time("rateTime")));
    }
  }

  private static void limit(Problems problems, String at, int perSecond, Duration length) {
    if (perSecond * (length.toMillis() / 1e3) > KeyChecks.APPENDS_MAX) {
      problems.add(
          (at + "exceeds " + KeyChecks.APPENDS_MAX + " appends at " + perSecond)
              + " a second; shorten it or lower the rate");
    }
  }

  private static Setting<?> setting(String key) {
    return Experiments.runKeys().stream()
        .filter(one -> one.key().equals(key))
        .findAny()
        .orElseThrow();
  }

  private Assignment assignment(String key) {
    return Objects.requireNonNull(values.get(key), key);
  }

  private String at(String key) {
    return Problems.at(key, assignment(key).origin());
  }

  private Object value(String key) {
    return setting(key).parse(assignment(key).text());
  }

  private int number(String key) {
    return isOff(key) ? 0 : (Integer) value(key);
  }

  private List<Integer> numbers(String key) {
    return isOff(key)
        ? List.of()
        : ((List<?>) value(key)).stream().map(Integer.class::cast).toList();
  }

  private Duration time(String key) {
    return (Duration) value(key);
  }

  /** Returns the load spec of the steady load. For a watch, it has no measured phase. */
  public LoadSpec loadSpec() {
    Workload workload =
        new Workload(
            Workload.Kind.APPEND,
            SettingType.oneOf(Workload.Rhythm.class).parse((String) value("arrivals")),
            new Workload.Layout(number("partitions"), number("producers"), number("consumers")));
    return LoadSpec.builder(number("ratePerSecond"))
        .warmUp(time("warmup"))
        .measured(watch == null && repetitions() > 0 ? time("duration") : Duration.ZERO)
        .resumeMax(time("resumeMax"))
        .lossRecords(0)
        .warmUpMax(time("warmupMax").isZero() ? null : time("warmupMax"))
        .workload(workload)
        .rounds(ROUNDS)
        .build();
  }

  /** Returns the plan of the rate sweep, or null if the run has no sweep. */
  public @Nullable RatePlan sweep() {
    return watch != null || isOff("rates")
        ? null
        : new RatePlan(
            List.of(),
            numbers("rates"),
            time("rateTime"),
            Duration.ZERO,
            time("rateLatencyMax"),
            0,
            1);
  }

  /** How long to watch; null if the run measures instead. */
  public @Nullable Duration watch() {
    return watch;
  }

  /**
   * How long the load runs undisturbed before a fault or a watch. The run also waits this long for
   * a fault or heal command to take effect.
   */
  public Duration control() {
    Duration most = Duration.ofSeconds(10);
    return time("duration").compareTo(most) < 0 ? time("duration") : most;
  }

  public int repetitions() {
    return number("repetitions");
  }

  public int recordBytes() {
    return numbers("recordBytes").get(0);
  }

  /** Returns the number of times that a target's fault is run. */
  public int faultTrials(Target target) {
    return watch != null || target.commands() == null ? 0 : number("outageTrials");
  }

  /**
   * Returns a target's replica count. An explicit {@code replicas} setting takes precedence over
   * the target's OpenMessaging Benchmark driver file, which takes precedence over the default.
   */
  public int replicas(Target target) {
    Integer ofDriver = target.replicas();
    return ofDriver == null || assignment("replicas").origin().isUsers()
        ? numbers("replicas").get(0)
        : ofDriver;
  }

  public long seed() {
    return (Long) value("seed");
  }

  /** Returns the preset's name, or {@code none} if no preset is used. */
  public String preset() {
    return values.containsKey("preset")
        ? assignment("preset").text().toLowerCase(Locale.ROOT)
        : "none";
  }

  public Path output() {
    return Path.of(UserPaths.expand((String) value("output"), home));
  }

  /** Returns the effective value of every key, together with its origin. */
  public List<Assignment> assignments() {
    return KEYS.stream().filter(values::containsKey).map(this::assignment).toList();
  }

  /** Returns the configured settings that do not take effect as written. */
  public List<Deviation> deviations() {
    return List.copyOf(deviations);
  }
}
