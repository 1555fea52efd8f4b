package io.rvi.bench.config;

import io.rvi.api.Flush;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.lab.Topology;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Endpoint;
import io.rvi.spi.ParityItem;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.common.PathUtils;

/** The configuration keys of a run, apart from those of {@link CommonSettings} and the backends. */
public final class RunKeys {
  /** The value of {@code zookeeper} that makes the run start its own ZooKeeper. */
  public static final String OWN_ZOOKEEPER = "own";

  /** The value of {@code allow} that permits no difference between backends. */
  public static final String NOTHING = "nothing";

  public static final Setting<Preset> PRESET =
      Setting.of(
          "preset",
          SettingType.oneOf(Preset.class),
          "quick",
          "The set of values to start from, which other keys override: smoke, brief, quick,"
              + " standard, full, parity, kafka-defaults, ratis-defaults, three-zones, distance,"
              + " reference, designs or designs-network.");

  public static final Setting<List<String>> BACKEND =
      new Setting<>(
          "backend",
          KeyChecks.listOf(SettingType.NAME),
          "isr, raft",
          "The backends to run, at most six.",
          // The limit exists because charts have only six distinguishable styles.
          names -> names.size() > 6 ? "must be at most six" : KeyChecks.validateList(names));

  static final String NO_PATH = "none";

  public static final Setting<List<String>> BACKEND_PATH =
      new Setting<>(
          "backendPath",
          KeyChecks.listOf(SettingType.TEXT),
          NO_PATH,
          "Jars, directories of jars or class directories that hold further backends.",
          KeyChecks::validateList);

  public static final Setting<List<String>> ALLOW =
      new Setting<>(
          "allow",
          KeyChecks.listOf(new SettingType<>("a name", RunKeys::parityKey, key -> key)),
          NOTHING,
          "The settings that may differ between backends, such as linger. An allowed difference"
              + " marks the run DEGRADED, and any other difference is an error.",
          RunKeys::validateAllowed);

  public static final Setting<List<Integer>> REPLICAS =
      KeyChecks.counts("replicas", "1, 3", "The replica counts to measure.");

  public static final Setting<List<Flush>> FLUSH =
      new Setting<>(
          "flush",
          KeyChecks.listOf(SettingType.oneOf(Flush.class)),
          "group",
          "The flush classes to measure: group (with fsync, in each backend's cheapest way), each (one fsync"
              + " per request) or none (without fsync). The first class in the list runs at every replica count.",
          KeyChecks::validateList);

  public static final Setting<List<Integer>> FLUSH_REPLICAS =
      KeyChecks.counts(
          "flushReplicas",
          "3",
          "The replica counts for every flush class but the first. If you set flush but not this"
              + " key, all classes run at every count.");

  private static final Setting<Integer> RECORD_SIZE =
      new Setting<>(
          "recordBytes",
          SettingType.BYTES,
          "1KiB",
          "The size of each record's payload. With a list of sizes, every experiment runs at each"
              + " size.",
          // The minimum leaves room for the sequence number and checksum that the harness writes
          // into each payload.
          value -> value < 32 || value > 16 << 20 ? "must be 32B to 16MiB" : "");

  public static final Setting<List<Integer>> RECORD_BYTES =
      new Setting<>(
          RECORD_SIZE.key(),
          new SettingType<>(
              KeyChecks.listOf(SettingType.BYTES).expected(),
              RunKeys::recordSizes,
              KeyChecks.listOf(SettingType.BYTES).writer()),
          RECORD_SIZE.defaultText(),
          RECORD_SIZE.meaning(),
          KeyChecks::validateList);

  public static final Setting<Integer> RATE_PER_SECOND =
      KeyChecks.range(
          "ratePerSecond",
          500,
          1,
          1_000_000,
          "Appends per second in the open-loop load. A design that misses this rate gets no"
              + " latency.");

  public static final Setting<Duration> P99_LIMIT =
      Setting.of(
          "p99",
          SettingType.DURATION,
          "0ms",
          "The limit that the p99 of an append must meet. Tables, charts and reviews judge each"
              + " design against it. 0ms sets no limit.");

  public static final Setting<Duration> WARMUP =
      new Setting<>(
          "warmup",
          SettingType.DURATION,
          "3s",
          "How long the load runs before it is measured. If you set this key but not warmupMax,"
              + " the warm-up has exactly this length.",
          value -> value.toHours() >= 1 ? "must be below 1h" : "");

  public static final Setting<Duration> WARMUP_MAX =
      new Setting<>(
          "warmupMax",
          SettingType.DURATION,
          "0ms",
          "The longest that the automatic warm-up may take in the latency, rate, slow and"
              + " deployment experiments. With 0ms, as in the preset smoke, the warm-up has the"
              + " fixed length of warmup.",
          value -> value.toHours() >= 1 ? "must be below 1h" : "");

  public static final Setting<Duration> DURATION =
      new Setting<>(
          "duration",
          SettingType.DURATION,
          "8s",
          "How long the load is measured for each replica count and repetition. For a long load,"
              + " also set log.retention.bytes.",
          value -> value.toMillis() < 1_000 || value.toHours() > 24 ? "must be 1s to 24h" : "");

  public static final Setting<Duration> RESUME_MAX =
      new Setting<>(
          "resumeMax",
          SettingType.DURATION,
          "10s",
          "How long the surviving nodes must respond promptly but commit nothing before writes"
              + " count as stopped. If theory says that writes resume, the wait is ten times as"
              + " long, up to a minute.",
          value -> value.toMillis() < 1_000 || value.toSeconds() > 60 ? "must be 1s to 60s" : "");

  public static final Setting<Integer> REPETITIONS =
      KeyChecks.range(
          "repetitions",
          1,
          1,
          1_000,
          "How often each measurement is repeated, each time on a fresh cluster.");

  public static final Setting<Topology> TOPOLOGY =
      Setting.of(
          "topology",
          SettingType.oneOf(Topology.class),
          "shared",
          "Where nodes run: processes (one JVM each), shared (the same, but one server JVM for"
              + " each backend in the latency experiment), hosts (one machine each, over SSH),"
              + " kubernetes (one pod each) or embedded (in the client's JVM, not citable).");

  public static final Setting<String> ZOOKEEPER =
      new Setting<>(
          "zookeeper",
          SettingType.TEXT,
          OWN_ZOOKEEPER,
          "The ZooKeeper ensemble to use, as host:port[,host:port][/chroot]. With own, the run"
              + " starts one itself.",
          RunKeys::validateZooKeeper);

  public static final Setting<Long> NODE_HEAP =
      new Setting<>(
          "nodeHeap",
          SettingType.LARGE_BYTES,
          "512MiB",
          "Heap size of each node process. A shared JVM has that of its largest cluster.",
          value -> value < 64 << 20 || value > 1L << 40 ? "must be 64MiB to 1TiB" : "");

  public static final Setting<Boolean> OPTIMIZING_COMPILER =
      Setting.of(
          "optimizingCompiler",
          SettingType.BOOLEAN,
          "true",
          "Whether nodes under load use the JVM's optimizing compiler, C2. Every preset turns it"
              + " on.");

  public static final Setting<Integer> COMPILE_THRESHOLD_PERCENT =
      KeyChecks.range(
          "compileThresholdPercent",
          100,
          25,
          100,
          "The JIT compilation thresholds of nodes under load, as a percentage of the JVM's"
              + " defaults. A lower value shortens every warm-up of a backend after its first.");

  public static final Setting<Long> SEED =
      Setting.of("seed", SettingType.LONG, "1", "Seed for all random choices.");

  public static final Setting<String> OUTPUT =
      UserPaths.directory("output", "results", "Directory for result bundles.");

  public static final Setting<String> WORK =
      UserPaths.directory(
          "work",
          "results/work.tmp",
          "Directory for node data during a run. Put it on the disk you want to measure.");

  private RunKeys() {}

  /** The keys that belong to no experiment, in display order. */
  public static List<Setting<?>> shared() {
    List<Setting<?>> all = new ArrayList<>(List.of(PRESET, BACKEND, BACKEND_PATH, ALLOW));
    all.addAll(List.of(REPLICAS, FLUSH, FLUSH_REPLICAS, RECORD_BYTES, RATE_PER_SECOND, P99_LIMIT));
    all.addAll(WorkloadKeys.LAYOUT);
    all.add(WorkloadKeys.FILE);
    all.addAll(List.of(WARMUP, WARMUP_MAX, DURATION, RESUME_MAX, REPETITIONS));
    all.add(TOPOLOGY);
    all.addAll(HostKeys.ALL);
    all.addAll(List.of(ZOOKEEPER, NODE_HEAP, OPTIMIZING_COMPILER, COMPILE_THRESHOLD_PERCENT));
    all.addAll(List.of(SEED, OUTPUT, WORK, FsyncDelay.KEY));
    return List.copyOf(all);
  }

  /** Whether a key's value is a path, or otherwise identifies the user's machines. */
  public static boolean isPath(String key) {
    return Stream.concat(
            Stream.of(OUTPUT, WORK, BACKEND_PATH, WorkloadKeys.FILE), HostKeys.ALL.stream())
        .anyMatch(path -> path.key().equals(key));
  }

  private static List<Integer> recordSizes(String text) {
    if (KeyChecks.mayBeOneNumber(text)) {
      throw new SettingException(
          RECORD_SIZE.key(),
          ("\"" + text + "\" could be one size or several; remove the comma from one size,")
              + " or give each size its unit, as in 100B, 512B");
    }
    return Stream.of(text.split(",", -1)).map(String::strip).map(RECORD_SIZE::parse).toList();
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
