package io.rvi.bench.report;

import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.bundle.RecordedSettings.Value;
import io.rvi.bench.plan.Cell;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Declares how a table's conditions state each configuration key. A key that is not listed here
 * appears as {@code key=value} whenever it was set, so a new key needs no entry to be mentioned.
 * Keys are given as bundles store them, and an entry outlives its key.
 */
final class KeyPhrases {
  /** When a key is stated. */
  private enum When {
    /** Always, because the experiment's figures are meaningless without it. */
    ALWAYS,
    /** If a preset or the user set it. */
    SET,
    /** If the user set it. Such a key is part of the method, so every preset has a value for it. */
    SET_BY_USER
  }

  /**
   * The words for a key.
   *
   * @param words the phrase, with {@code #} in place of the value
   * @param neutral a value that changes nothing, and is therefore not stated; may be empty
   * @param experiments the experiments whose figures the key can affect; empty for all
   */
  private record Phrase(
      String key, When when, String words, String neutral, List<String> experiments) {
    Phrase unless(String value) {
      return new Phrase(key, when, words, value, experiments);
    }

    Phrase in(String... names) {
      return new Phrase(key, when, words, neutral, List.of(names));
    }

    /** Words a stored value, unless it does not matter to a run of the given experiments. */
    Optional<String> of(Value value, List<String> ran) {
      boolean isWanted =
          switch (when) {
            case ALWAYS -> !ran.isEmpty() || value.isUsers();
            case SET -> value.isSet();
            case SET_BY_USER -> value.isUsers();
          };
      boolean isNeutral = neutral.equals(ZERO) ? value.isZero() : value.text().equals(neutral);

      return isWanted && !isNeutral && affects(experiments, ran)
          ? Optional.of(words.replace("#", value.text()))
          : Optional.empty();
    }
  }

  /** The neutral value that stands for zero in any unit. */
  private static final String ZERO = "0";

  /** The experiments that warm up and measure a steady load. */
  private static final String[] LOADS = {"latency", "deployment", "distance", "rate", "slow"};

  /** The phrases, in the order in which they are stated. */
  private static final List<Phrase> PHRASES =
      List.of(
          ifSet("arrivals", "# arrivals").unless("constant").in("latency"),
          always("duration", "loads measured for #").in("latency", "deployment", "distance"),
          ifUsers("warmup", "# of unmeasured load").in(LOADS),
          ifUsers("warmupMax", "a warm-up of at most #").unless(ZERO).in(LOADS),
          ifUsers("latencyRounds", "loads in # turns").in(LOADS),
          ifSet("latencyBaseline", "no baselines").unless("true").in("latency"),
          ifUsers("compileThresholdPercent", "compiler thresholds at #% of the defaults")
              .unless("100"),
          ifUsers("saturation", "bursts of #").unless(ZERO).in("latency"),
          ifSet("optimizingCompiler", "no optimizing compiler").unless("true"),
          ifSet("nodeHeap", "a heap of # per node"),
          ifSet("zookeeper", "an external ZooKeeper").unless("own"),
          ifSet("seed", "seed #").unless("1"),
          ifUsers("resumeMax", "at least # for writes to resume"),
          ifUsers("lossRecords", "# records per disk-loss trial").unless(ZERO).in("tolerance"),
          ifSet("writeBack", "simulated write-back every #").unless("kernel").in("durability"),
          always("detectionPause", "pauses of #").in("detection"),
          always("deploymentPause", "pauses of #").unless(ZERO).in("deployment"),
          ifSet("slowFollowers", "# slow followers").unless("1").in("slow"),
          always("slowTime", "slowdowns of #").in("slow"),
          ifSet("linkCut", "a link cut for #").unless(ZERO).in("slow"),
          ifSet("faults", "faults #").unless("[]"),
          ifSet("linger", "linger #"),
          ifSet("inFlight", "requests in flight limited to #"),
          ifSet("batchBytes", "batches of up to #"),
          ifSet("pendingBytes", "up to # of unfinished appends"),
          ifSet("record.bytes.max", "records limited to #"),
          ifSet("replicationWindow", "# messages in flight per follower").unless(ZERO),
          ifSet("request.deadline", "a request deadline of #"),
          ifSet("storage.stall.max", "disk stalls tolerated for #"),
          ifSet("leader.imbalance.check.interval", "leader balancing interval #"));

  /**
   * The keys that select what is measured and how often. The table's rows, columns and sample sizes
   * show them.
   */
  private static final List<List<String>> IN_TABLE =
      List.of(
          List.of("backend", "replicas", "flush", "flushReplicas", "experiment", "repetitions"),
          List.of("latencyReplicas", "latencyRepetitions", "highRatePerSecond", "p99"),
          List.of("crashes", "minInSync", Cell.MIN_IN_SYNC, "colocatedReplicas"),
          List.of("outageTrials", "outageTrialsElsewhere", "outageReplicas", "outageFlush"),
          List.of("outageEvents", "outageEventsElsewhere", "outageMinorEvents"),
          List.of("slowDelays", "slowPause", "slowReplicas", "slowMatchedWindows"),
          List.of("rateReplicas", "rates", "rateSteps", "rateTime", "rateLatencyMax"),
          List.of("durabilityTrials", "durabilityReplicas", "durabilityFlush", "durabilityEvents"),
          List.of("detectionTimes", "detectionPauses", "detectionKills"),
          List.of("deployments", "deploymentTrials"),
          List.of("roundTrips", "distanceFollower", "distanceMatchedWindows"));

  /** The keys whose effective value the conditions state, which can differ from the configured. */
  private static final List<List<String>> AS_IN_EFFECT =
      List.of(
          List.of("recordBytes", "ratePerSecond", "outageRatePerSecond"),
          List.of("partitions", "producers", "consumers", "roundTrip"),
          List.of("topology", "latencyInOneJvm", "fsyncDelay", "failureDetection", "allow"));

  /**
   * The keys that do not affect the figures themselves. The key {@code preset} only sets other
   * keys, and {@code jmh} adds a separate result. The remaining three are paths, and the run's
   * conditions describe the disk and the backends instead of their paths.
   */
  private static final List<String> WITHOUT_EFFECT =
      List.of("preset", "jmh", "backendPath", "output", "work");

  /** The prefix of JMH's parameters and options, which the notes of a JMH table name. */
  private static final String JMH_PREFIX = "jmh.";

  private KeyPhrases() {}

  private static Phrase always(String key, String words) {
    return new Phrase(key, When.ALWAYS, words, "", List.of());
  }

  private static Phrase ifSet(String key, String words) {
    return new Phrase(key, When.SET, words, "", List.of());
  }

  private static Phrase ifUsers(String key, String words) {
    return new Phrase(key, When.SET_BY_USER, words, "", List.of());
  }

  /** The phrases that apply to a run. */
  static Stream<String> of(RecordedSettings settings) {
    List<String> ran = settings.items("experiment").toList();
    boolean hasFixedWarmUp =
        settings.value("warmupMax").filter(Value::isZero).isPresent()
            && affects(List.of(LOADS), ran);
    return Stream.concat(
        hasFixedWarmUp ? Stream.of("a fixed warm-up") : Stream.empty(),
        PHRASES.stream()
            .flatMap(
                one -> settings.value(one.key()).flatMap(value -> one.of(value, ran)).stream()));
  }

  /** Whether a key has a phrase, or needs none. */
  static boolean covers(String key) {
    return key.startsWith(JMH_PREFIX)
        || PHRASES.stream().anyMatch(phrase -> phrase.key().equals(key))
        || Stream.concat(IN_TABLE.stream(), AS_IN_EFFECT.stream())
            .anyMatch(keys -> keys.contains(key))
        || WITHOUT_EFFECT.contains(key);
  }

  /** A run of JMH or on existing clusters selects no experiments, so every key may affect it. */
  private static boolean affects(List<String> experiments, List<String> ran) {
    return experiments.isEmpty() || ran.isEmpty() || ran.stream().anyMatch(experiments::contains);
  }
}
