package io.rvi.bench.internal.documents;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.report.Conditions;
import io.rvi.bench.report.Conditions.Fact;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Puts a run's settings into words. A key that is not listed here appears as {@code key=value}
 * whenever it was set, so that a new key, or a backend's own, cannot go unmentioned.
 */
public final class SettingPhrases {
  /** These select what is measured and how often, which rows, columns and samples show. */
  private static final Set<String> IN_TABLE =
      Set.of(
          "backend",
          "replicas",
          "flush",
          "flushReplicas",
          "experiment",
          "repetitions",
          "latencyReplicas",
          "latencyRepetitions",
          "highRatePerSecond",
          "crashes",
          "minInSync",
          "colocatedReplicas",
          "outageTrials",
          "outageTrialsElsewhere",
          "outageReplicas",
          "outageFlush",
          "outageEvents",
          "outageEventsElsewhere",
          "outageMinorEvents",
          "slowDelays",
          "slowPause",
          "slowReplicas",
          "slowMatchedWindows",
          "rateReplicas",
          "durabilityTrials",
          "durabilityReplicas",
          "durabilityFlush",
          "durabilityEvents",
          "detectionTimes",
          "detectionPauses",
          "detectionKills",
          "deployments",
          "deploymentTrials",
          "roundTrips",
          "distanceFollower",
          "distanceMatchedWindows");

  /** The conditions state these as they took effect, which can differ from the key's value. */
  private static final Set<String> AS_IN_EFFECT =
      Set.of(
          "recordBytes",
          "ratePerSecond",
          "outageRatePerSecond",
          "partitions",
          "producers",
          "consumers",
          "topology",
          "latencyInOneJvm",
          "fsyncDelay",
          "failureDetection",
          "allow");

  /**
   * A preset only sets other keys, and {@code jmh} adds a separate result. The others are paths, in
   * whose place the conditions describe the disk and the backends.
   */
  private static final Set<String> WITHOUT_EFFECT =
      Set.of("preset", "jmh", "backendPath", "output", "work");

  /** The notes of a JMH table name its parameters and options. */
  private static final String JMH_PREFIX = "jmh.";

  private static final String EXPERIMENT = "experiment";

  private static final String[] LOADS = {"latency", "deployment", "distance", "rate", "slow"};

  private static final Map<String, Phrase> PHRASES = new LinkedHashMap<>();

  /** When a setting is stated. */
  private enum When {
    /** A figure of its experiment has no meaning without it. */
    ALWAYS,
    /** A preset or the user set it. */
    SET,
    /** The user set it. It is part of the method, for which every preset has a value. */
    SET_BY_USER
  }

  /**
   * The words for a setting.
   *
   * @param words with {@code #} for the value
   * @param neutral a value that changes nothing, and is therefore not stated; may be empty
   * @param experiments those whose figures it can affect; empty for all
   */
  private record Phrase(When when, String words, String neutral, List<String> experiments) {}

  static {
    String delay = "links delayed by # each way (only in the latency and deployment experiments)";
    add("linkDelay", When.SET, delay, "0ms", "latency", "deployment");
    add("arrivals", When.SET, "# arrivals", "constant", "latency");
    add("duration", When.ALWAYS, "loads measured for #", "", "latency", "deployment", "distance");
    add("warmup", When.SET_BY_USER, "# of unmeasured load", "", LOADS);
    add("warmupMax", When.SET_BY_USER, "a warm-up of at most #", "0ms", LOADS);
    add("latencyRounds", When.SET_BY_USER, "# turns per load", "", LOADS);
    add("saturation", When.SET_BY_USER, "bursts of #", "0ms", "latency");
    add("compileThresholdPercent", When.SET, "JIT thresholds at #%", "100");
    add("optimizingCompiler", When.SET, "no optimizing compiler", "true");
    add("nodeHeap", When.SET, "a heap of # per node", "");
    add("zookeeper", When.SET, "an external ZooKeeper", "own");
    add("seed", When.SET, "seed #", "1");
    add("resumeMax", When.SET_BY_USER, "at least # for writes to resume", "");
    add("lossRecords", When.SET_BY_USER, "# records per disk-loss trial", "0", "tolerance");
    add("writeBack", When.SET, "simulated write-back every #", "kernel", "durability");
    add("detectionPause", When.ALWAYS, "pauses of #", "", "detection");
    add("deploymentPause", When.ALWAYS, "pauses of #", "0ms", "deployment");
    add("slowFollowers", When.SET, "# slow followers", "1", "slow");
    add("slowTime", When.ALWAYS, "slowdowns of #", "", "slow");
    add("linkCut", When.SET, "a link cut for #", "0ms", "slow");
    add("rates", When.SET_BY_USER, "a sweep of # appends/s", "", "rate");
    add("rateSteps", When.SET_BY_USER, "# bisections of the sweep", "", "rate");
    add("rateTime", When.ALWAYS, "# at each rate", "", "rate");
    add("rateLatencyMax", When.ALWAYS, "a rate sustained up to a p99 of #", "", "rate");
    add("faults", When.SET, "faults #", "[]");
    add("linger", When.SET, "linger #", "");
    add("inFlight", When.SET, "requests in flight limited to #", "");
    add("batchBytes", When.SET, "batches of up to #", "");
    add("pendingBytes", When.SET, "up to # of unfinished appends", "");
    add("record.bytes.max", When.SET, "records limited to #", "");
    add("replicationWindow", When.SET, "a replication window of #", "0");
    add("request.deadline", When.SET, "a request deadline of #", "");
    add("storage.stall.max", When.SET, "disk stalls tolerated for #", "");
    add("leader.imbalance.check.interval", When.SET, "leader balancing interval #", "");
  }

  private final Conditions conditions;
  private final List<String> backends;

  /** The settings of a run with these backends. */
  public SettingPhrases(Conditions conditions, List<String> backends) {
    this.conditions = conditions;
    this.backends = List.copyOf(backends);
  }

  private static void add(String key, When when, String words, String neutral, String... in) {
    PHRASES.put(key, new Phrase(when, words, neutral, List.of(in)));
  }

  /** The settings that apply to all backends. */
  public List<String> shared() {
    List<String> phrases = new ArrayList<>();
    if (conditions.value("warmupMax").filter(SettingPhrases::isZero).isPresent()
        && ran(List.of(LOADS))) {
      phrases.add("a fixed warm-up");
    }
    PHRASES.forEach(
        (key, phrase) ->
            conditions.facts().stream()
                .filter(fact -> fact.name().equals(key) && isStated(fact, phrase))
                .forEach(fact -> phrases.add(phrase.words().replace("#", fact.value()))));
    set()
        .filter(fact -> !isListed(fact.name()))
        .filter(fact -> backends.stream().noneMatch(name -> fact.name().startsWith(name + ".")))
        .forEach(fact -> phrases.add(fact.name() + "=" + fact.value()));
    return phrases;
  }

  /** The keys that were set for one backend, except min ISR, which its column names. */
  public List<String> of(String backend) {
    String prefix = backend + ".";
    return set()
        .filter(fact -> fact.name().startsWith(prefix))
        .filter(fact -> !fact.name().equals(prefix + Cell.MIN_IN_SYNC))
        .map(fact -> fact.name().substring(prefix.length()) + "=" + fact.value())
        .toList();
  }

  private Stream<Fact> set() {
    return conditions.facts().stream().filter(fact -> fact.fromPreset() || fact.fromUser());
  }

  private static boolean isListed(String key) {
    return key.startsWith(JMH_PREFIX)
        || key.equals(Cell.MIN_IN_SYNC)
        || Stream.of(PHRASES.keySet(), IN_TABLE, AS_IN_EFFECT, WITHOUT_EFFECT)
            .anyMatch(keys -> keys.contains(key));
  }

  private boolean isStated(Fact fact, Phrase phrase) {
    boolean isWanted =
        switch (phrase.when()) {
          case ALWAYS -> conditions.value(EXPERIMENT).isPresent() || fact.fromUser();
          case SET -> fact.fromPreset() || fact.fromUser();
          case SET_BY_USER -> fact.fromUser();
        };
    boolean isNeutral =
        fact.value().equals(phrase.neutral()) || (isZero(phrase.neutral()) && isZero(fact.value()));
    return isWanted && !isNeutral && ran(phrase.experiments());
  }

  private static boolean isZero(String value) {
    return value.matches("0[a-z]*");
  }

  /** A run of existing clusters selects no experiments, so all of its settings count. */
  private boolean ran(List<String> experiments) {
    return experiments.isEmpty()
        || conditions
            .value(EXPERIMENT)
            .map(list -> Stream.of(list.split("\\s*,\\s*", -1)).anyMatch(experiments::contains))
            .orElse(true);
  }
}
