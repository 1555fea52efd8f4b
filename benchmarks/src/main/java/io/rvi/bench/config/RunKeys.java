package io.rvi.bench.config;

import io.rvi.api.Flush;
import io.rvi.bench.config.internal.HostKeys;
import io.rvi.bench.config.internal.KeyChecks;
import io.rvi.bench.config.internal.UserPaths;
import io.rvi.bench.config.internal.WorkloadKeys;
import io.rvi.bench.internal.engine.Experiments;
import io.rvi.bench.lab.Topology;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Endpoint;
import io.rvi.spi.ParityItem;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.common.PathUtils;

/** The keys of a run, beside those of {@link CommonSettings} and of each backend. */
public final class RunKeys {
  /** The value of {@code zookeeper} that makes the run start its own. */
  public static final String OWN_ZOOKEEPER = "own";

  /** The value of {@code allow} that lets backends differ in nothing. */
  static final String NOTHING = "nothing";

  static final Setting<Preset> PRESET =
      Setting.of(
          "preset",
          SettingType.oneOf(Preset.class),
          "quick",
          "Starting values, which other keys override: smoke, brief, quick, standard, full,"
              + " parity, kafka-defaults, ratis-defaults, three-zones, distance, reference,"
              + " designs or designs-network.");

  static final Setting<List<String>> BACKEND =
      new Setting<>(
          "backend",
          KeyChecks.listOf(SettingType.NAME),
          "isr, raft",
          "Backends to run, at most six.",
          // Charts have six distinguishable styles.
          names -> names.size() > 6 ? "must be at most six" : KeyChecks.validateList(names));

  static final String NO_PATH = "none";

  static final Setting<List<String>> BACKEND_PATH =
      new Setting<>(
          "backendPath",
          KeyChecks.listOf(SettingType.TEXT),
          NO_PATH,
          "Jars, directories of jars or class directories that hold further backends.",
          KeyChecks::validateList);

  static final Setting<List<String>> ALLOW =
      new Setting<>(
          "allow",
          KeyChecks.listOf(new SettingType<>("a name", RunKeys::parityKey, key -> key)),
          NOTHING,
          "Settings that may differ between backends, such as linger. An allowed"
              + " difference marks the run DEGRADED; any other is an error.",
          RunKeys::validateAllowed);

  static final Setting<List<Integer>> REPLICAS =
      KeyChecks.counts("replicas", "1, 3", "Replica counts to measure.");

  static final Setting<List<Flush>> FLUSH =
      new Setting<>(
          "flush",
          KeyChecks.listOf(SettingType.oneOf(Flush.class)),
          "none",
          "Flush classes: none, group or each. The first runs at every replica count.",
          KeyChecks::validateList);

  static final Setting<List<Integer>> FLUSH_REPLICAS =
      KeyChecks.counts(
          "flushReplicas",
          "3",
          "Replica counts for the remaining flush classes. Setting flush without this key"
              + " runs them at every count.");

  static final Setting<Integer> RECORD_BYTES =
      new Setting<>(
          "recordBytes",
          SettingType.BYTES,
          "1KiB",
          "Payload size of a record.",
          // The harness writes a sequence number and a check sum into each payload.
          value -> value < 32 || value > 16 << 20 ? "must be 32B to 16MiB" : "");

  static final Setting<Integer> RATE_PER_SECOND =
      KeyChecks.range(
          "ratePerSecond",
          500,
          1,
          20_000,
          "Open-loop append rate, which every backend must sustain.");

  static final Setting<Duration> WARMUP =
      new Setting<>(
          "warmup",
          SettingType.DURATION,
          "3s",
          "Uncounted load before a measurement. Setting it without warmupMax fixes the"
              + " warm-up at this length.",
          value -> value.toHours() >= 1 ? "must be below 1h" : "");

  static final Setting<Duration> WARMUP_MAX =
      new Setting<>(
          "warmupMax",
          SettingType.DURATION,
          "0ms",
          "Limit of the automatic warm-up in the latency, rate, slow and deployment experiments."
              + " Every preset but smoke sets it; 0ms uses warmup alone.",
          value -> value.toHours() >= 1 ? "must be below 1h" : "");

  static final Setting<Duration> DURATION =
      new Setting<>(
          "duration",
          SettingType.DURATION,
          "8s",
          "Measured load per replica count and repetition, split into slices.",
          value -> value.toMillis() < 1_000 || value.toHours() > 24 ? "must be 1s to 24h" : "");

  static final Setting<Duration> RESUME_MAX =
      new Setting<>(
          "resumeMax",
          SettingType.DURATION,
          "10s",
          "How long survivors must respond promptly without committing before writes count as"
              + " stopped; ten times as long, up to a minute, if theory says that they resume.",
          value -> value.toMillis() < 1_000 || value.toSeconds() > 60 ? "must be 1s to 60s" : "");

  static final Setting<Boolean> JMH =
      Setting.of(
          "jmh",
          SettingType.BOOLEAN,
          "false",
          "Whether to also run JMH's AppendLatency and store its JSON. Costs one more"
              + " warm-up per backend.");

  static final Setting<Integer> REPETITIONS =
      KeyChecks.range(
          "repetitions", 1, 1, 1_000, "Repetitions of each measurement, each on a fresh cluster.");

  static final Setting<Topology> TOPOLOGY =
      Setting.of(
          "topology",
          SettingType.oneOf(Topology.class),
          "processes",
          "Where nodes run: processes (one JVM each), hosts (one machine each, over SSH)"
              + " or embedded (one shared JVM, not citable).");

  static final Setting<String> ZOOKEEPER =
      new Setting<>(
          "zookeeper",
          SettingType.TEXT,
          OWN_ZOOKEEPER,
          "ZooKeeper ensemble as host:port[,host:port][/chroot], or own to start one for the run.",
          RunKeys::validateZooKeeper);

  static final Setting<Long> NODE_HEAP =
      new Setting<>(
          "nodeHeap",
          SettingType.LARGE_BYTES,
          "512MiB",
          "Heap size of each node process.",
          value -> value < 64 << 20 || value > 1L << 40 ? "must be 64MiB to 1TiB" : "");

  static final Setting<Boolean> OPTIMIZING_COMPILER =
      Setting.of(
          "optimizingCompiler",
          SettingType.BOOLEAN,
          "true",
          "Whether node processes under load use the C2 compiler. It is on in every preset.");

  static final Setting<Integer> COMPILE_THRESHOLD_PERCENT =
      KeyChecks.range(
          "compileThresholdPercent",
          100,
          25,
          100,
          "JIT compilation thresholds of node processes under load, in percent of the JVM's"
              + " defaults. Lower values shorten each backend's warm-ups after its first.");

  static final Setting<Long> SEED =
      Setting.of("seed", SettingType.LONG, "1", "Seed for all random choices.");

  static final Setting<String> OUTPUT =
      UserPaths.directory("output", "results", "Directory for result bundles.");

  static final Setting<String> WORK =
      UserPaths.directory(
          "work",
          "results/work.tmp",
          "Directory for node data during a run. Put it on the disk you want to measure.");

  private RunKeys() {}

  /** All of them, in the order in which they are shown: shared keys, then each experiment's. */
  public static List<Setting<?>> all() {
    List<Setting<?>> all = new ArrayList<>(List.of(PRESET, BACKEND, BACKEND_PATH, ALLOW));
    all.addAll(List.of(REPLICAS, FLUSH, FLUSH_REPLICAS, RECORD_BYTES, RATE_PER_SECOND));
    all.addAll(WorkloadKeys.LAYOUT);
    all.add(WorkloadKeys.FILE);
    all.addAll(List.of(WARMUP, WARMUP_MAX, DURATION, RESUME_MAX, JMH, REPETITIONS));
    all.add(TOPOLOGY);
    all.addAll(HostKeys.ALL);
    all.addAll(List.of(ZOOKEEPER, NODE_HEAP, OPTIMIZING_COMPILER, COMPILE_THRESHOLD_PERCENT));
    all.addAll(List.of(SEED, OUTPUT, WORK, Experiments.KEY));
    Experiments.all().forEach(experiment -> all.addAll(experiment.keys()));
    return List.copyOf(all);
  }

  /** Whether a key's value is a path, or otherwise identifies the user's machines. */
  public static boolean isPath(String key) {
    return Stream.concat(
            Stream.of(OUTPUT, WORK, BACKEND_PATH, WorkloadKeys.FILE), HostKeys.ALL.stream())
        .anyMatch(path -> path.key().equals(key));
  }

  private static String parityKey(String typed) {
    return Arrays.stream(ParityItem.values())
        .map(ParityItem::key)
        .filter(typed::equalsIgnoreCase)
        .findFirst()
        .orElse(SettingType.NAME.parse(typed));
  }

  private static String validateAllowed(List<String> items) {
    List<String> known =
        Arrays.stream(ParityItem.values())
            .filter(item -> !item.isInherent())
            .map(ParityItem::key)
            .toList();
    return items.stream()
        .map(String::strip)
        .filter(item -> !known.contains(item) && !items.equals(List.of(NOTHING)))
        .findFirst()
        .map(item -> "no item \"" + item + "\"" + Settings.suggestion(item, known))
        .orElseGet(() -> KeyChecks.validateList(items));
  }

  private static String validateZooKeeper(String text) {
    if (text.equals(OWN_ZOOKEEPER)) {
      return "";
    }
    try {
      String[] parts = text.split("/", 2);
      Arrays.stream(parts[0].split(",", -1)).map(String::strip).forEach(Endpoint::parse);
      if (parts.length == 2) {
        PathUtils.validatePath("/" + parts[1]);
      }
      return "";
    } catch (IllegalArgumentException e) {
      return e.getMessage() + "; or " + OWN_ZOOKEEPER;
    }
  }
}
