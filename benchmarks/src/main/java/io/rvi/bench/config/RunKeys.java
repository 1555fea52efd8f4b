package io.rvi.bench.config;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Topology;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys of a run, beside those of {@link CommonSettings} and of each backend. */
public final class RunKeys {
  /** The value of {@code zookeeper} that makes the run start its own. */
  public static final String OWN_ZOOKEEPER = "own";

  /** The value of {@code minInSync} that leaves it to the backend's own key. */
  static final String AS_SET = "as-set";

  /** The value of {@code allow} that lets backends differ in nothing. */
  static final String NOTHING = "nothing";

  private static final SettingType<List<Integer>> INTS = listOf(SettingType.INT);

  static final Setting<Preset> PRESET =
      Setting.of(
          "preset",
          SettingType.oneOf(Preset.class),
          "quick",
          "Starting values, which other keys override: smoke, quick, standard, full,"
              + " parity, kafka-defaults or ratis-defaults.");

  static final Setting<List<String>> BACKEND =
      new Setting<>(
          "backend",
          listOf(SettingType.TEXT),
          "isr, raft",
          "Backends to run.",
          KeyChecks::complainOfList);

  static final Setting<List<String>> ALLOW =
      new Setting<>(
          "allow",
          listOf(SettingType.TEXT),
          NOTHING,
          "Settings that may differ between backends, such as linger. An allowed"
              + " difference marks the run DEGRADED; any other is an error.",
          KeyChecks::complainOfAllowed);

  static final Setting<List<Integer>> REPLICAS =
      new Setting<>(
          "replicas", INTS, "1, 3", "Replica counts to measure.", KeyChecks::complainOfCounts);

  static final Setting<List<Flush>> FLUSH =
      new Setting<>(
          "flush",
          listOf(SettingType.oneOf(Flush.class)),
          "none",
          "Flush classes: none, group or each. The first runs at every replica count.",
          KeyChecks::complainOfList);

  static final Setting<List<Integer>> FLUSH_REPLICAS =
      new Setting<>(
          "flushReplicas",
          INTS,
          "3",
          "Replica counts for the remaining flush classes. Setting flush without this key"
              + " runs them at every count.",
          KeyChecks::complainOfCounts);

  static final Setting<Integer> RECORD_BYTES =
      new Setting<>(
          "recordBytes",
          SettingType.BYTES,
          "1KiB",
          "Payload size of a record.",
          // The harness writes a sequence number and a check sum into each payload.
          value -> value < 32 || value > 16 << 20 ? "must be 32B to 16MiB" : "");

  static final Setting<Integer> RATE_PER_SECOND =
      new Setting<>(
          "ratePerSecond",
          SettingType.INT,
          "500",
          "Open-loop append rate, which every backend must sustain.",
          value -> value < 1 || value > 20_000 ? "must be 1 to 20000" : "");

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
          "Limit of the automatic warm-up in the latency, rate and slow experiments."
              + " Presets set it; 0ms uses warmup alone.",
          value -> value.toHours() >= 1 ? "must be below 1h" : "");

  static final Setting<Duration> DURATION =
      new Setting<>(
          "duration",
          SettingType.DURATION,
          "8s",
          "Measured load per replica count and repetition, split into three interleaved rounds.",
          value -> value.toMillis() < 1_000 || value.toHours() > 24 ? "must be 1s to 24h" : "");

  static final Setting<Duration> SATURATION =
      new Setting<>(
          "saturation",
          SettingType.DURATION,
          "4s",
          "Length of the full-speed load that measures throughput; 0ms skips it.",
          value -> value.toHours() >= 1 ? "must be below 1h" : "");

  static final Setting<String> LINK_DELAY =
      new Setting<>(
          "linkDelay",
          SettingType.TEXT,
          "0ms",
          "One-way delay between nodes in the latency experiment, such as 2ms,"
              + " uniform(1ms, 5ms) or lognormal(10ms, 0.6).",
          KeyChecks::complainOfDelay);

  static final Setting<Boolean> CRASHES =
      Setting.of(
          "crashes",
          SettingType.BOOLEAN,
          "true",
          "Whether to kill replicas to count the crashes tolerated.");

  static final Setting<Duration> RESUME_MAX =
      new Setting<>(
          "resumeMax",
          SettingType.DURATION,
          "10s",
          "How long to wait for writes to resume before a crash counts as not tolerated.",
          value -> value.toMillis() < 1_000 || value.toSeconds() > 60 ? "must be 1s to 60s" : "");

  static final Setting<Boolean> JMH =
      Setting.of(
          "jmh",
          SettingType.BOOLEAN,
          "false",
          "Whether to also run JMH's AppendLatency and store its JSON. Costs one more"
              + " warm-up per backend.");

  static final Setting<String> FAULTS =
      Setting.of(
          "faults",
          SettingType.TEXT,
          "[]",
          "Faults to inject under load, as a YAML list: [{fault: kill, at: 2s, for: 3s,"
              + " aim: leader}].");

  static final Setting<List<ExperimentKind>> EXPERIMENT =
      new Setting<>(
          "experiment",
          listOf(SettingType.oneOf(ExperimentKind.class)),
          "latency, tolerance",
          "Experiments to run: latency (with throughput), tolerance (crashes and disk"
              + " losses), outage (write stalls), slow (slow followers), rate (rate sweep) or"
              + " durability (power loss; needs root).",
          KeyChecks::complainOfList);

  static final Setting<List<String>> MIN_IN_SYNC =
      new Setting<>(
          "minInSync",
          listOf(SettingType.TEXT),
          AS_SET,
          "Values of min.insync.replicas for the tolerance experiment: numbers, majority,"
              + " or as-set for the backend's own setting.",
          KeyChecks::complainOfMinInSync);

  static final Setting<Integer> LOSS_RECORDS =
      new Setting<>(
          "lossRecords",
          SettingType.INT,
          "50",
          "Records written to each topic of a disk-loss trial; 0 skips these trials.",
          value -> value < 0 || value > 10_000 ? "must be 0 to 10000" : "");

  static final Setting<Integer> DURABILITY_TRIALS =
      new Setting<>(
          "durabilityTrials",
          SettingType.INT,
          "3",
          "Trials per durability event, flush class and backend.",
          value -> value < 1 || value > 1_000 ? "must be 1 to 1000" : "");

  static final Setting<List<Integer>> DURABILITY_REPLICAS =
      new Setting<>(
          "durabilityReplicas",
          INTS,
          "3",
          "Replica counts for durability trials.",
          KeyChecks::complainOfCounts);

  static final Setting<List<Flush>> DURABILITY_FLUSH =
      new Setting<>(
          "durabilityFlush",
          listOf(SettingType.oneOf(Flush.class)),
          "none, group, each",
          "Flush classes for durability trials.",
          KeyChecks::complainOfList);

  static final Setting<List<String>> DURABILITY_EVENTS =
      new Setting<>(
          "durabilityEvents",
          listOf(SettingType.TEXT),
          ExperimentChoice.EVERY_EVENT,
          "Durability events: every, or any of follower, leader, ack-set, all,"
              + " acker-with-laggards, last-standing, unclean-election, truncation.",
          KeyChecks::complainOfList);

  static final Setting<Integer> REPETITIONS =
      new Setting<>(
          "repetitions",
          SettingType.INT,
          "1",
          "Repetitions of each measurement, each on a fresh cluster.",
          value -> value < 1 || value > 1_000 ? "must be 1 to 1000" : "");

  static final Setting<Topology> TOPOLOGY =
      Setting.of(
          "topology",
          SettingType.oneOf(Topology.class),
          "processes",
          "Where nodes run: processes (one JVM each) or embedded (one shared JVM, not citable).");

  static final Setting<String> ZOOKEEPER =
      new Setting<>(
          "zookeeper",
          SettingType.TEXT,
          OWN_ZOOKEEPER,
          "ZooKeeper ensemble as host:port[,host:port], or own to start one for the run.",
          KeyChecks::complainOfZooKeeper);

  static final Setting<Integer> NODE_HEAP =
      new Setting<>(
          "nodeHeap",
          SettingType.BYTES,
          "512MiB",
          "Heap size of each node process.",
          value -> value < 64 << 20 ? "must be at least 64MiB" : "");

  static final Setting<Boolean> OPTIMIZING_COMPILER =
      Setting.of(
          "optimizingCompiler",
          SettingType.BOOLEAN,
          "true",
          "Whether node processes under load use the C2 compiler. It is on in every preset.");

  static final Setting<Long> SEED =
      Setting.of("seed", SettingType.LONG, "1", "Seed for all random choices.");

  static final Setting<String> OUTPUT =
      new Setting<>(
          "output",
          SettingType.TEXT,
          "results",
          "Directory for result bundles.",
          value -> value.isBlank() ? "must name a directory" : "");

  static final Setting<String> WORK =
      new Setting<>(
          "work",
          SettingType.TEXT,
          "results/work.tmp",
          "Directory for node data during a run. Put it on the disk you want to measure.",
          value -> value.isBlank() ? "must name a directory" : "");

  private static final List<Setting<?>> BEFORE_SLOW =
      List.of(
          PRESET,
          BACKEND,
          ALLOW,
          REPLICAS,
          FLUSH,
          FLUSH_REPLICAS,
          RECORD_BYTES,
          RATE_PER_SECOND,
          WARMUP,
          WARMUP_MAX,
          DURATION,
          SATURATION,
          LINK_DELAY,
          CRASHES,
          RESUME_MAX,
          JMH,
          FAULTS,
          EXPERIMENT,
          MIN_IN_SYNC,
          LOSS_RECORDS);

  private static final List<Setting<?>> AFTER_SLOW =
      List.of(
          DURABILITY_TRIALS,
          DURABILITY_REPLICAS,
          DURABILITY_FLUSH,
          DURABILITY_EVENTS,
          REPETITIONS,
          TOPOLOGY,
          ZOOKEEPER,
          NODE_HEAP,
          OPTIMIZING_COMPILER,
          SEED,
          OUTPUT,
          WORK);

  private RunKeys() {}

  /** All of them, in the order in which they are shown. */
  public static List<Setting<?>> all() {
    return Stream.of(
            BEFORE_SLOW,
            LatencyKeys.all(),
            OutageKeys.all(),
            SlowKeys.all(),
            RateKeys.all(),
            AFTER_SLOW)
        .<Setting<?>>flatMap(List::stream)
        .toList();
  }

  /**
   * Whether a key's value is a path of the machine.
   *
   * @param key a key
   */
  public static boolean isPath(String key) {
    return key.equals(OUTPUT.key()) || key.equals(WORK.key());
  }

  /**
   * Several values, separated by commas; at least one.
   *
   * @param type of each
   */
  static <T> SettingType<List<T>> listOf(SettingType<T> type) {
    return new SettingType<>(
        type.expected() + ", or several separated by commas",
        text -> Arrays.stream(text.split(",", -1)).map(type::parse).toList(),
        values -> values.stream().map(type.writer()).collect(Collectors.joining(", ")));
  }
}
