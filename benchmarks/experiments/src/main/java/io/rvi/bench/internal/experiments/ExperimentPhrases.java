package io.rvi.bench.internal.experiments;

import io.rvi.bench.internal.documents.Phrasebook;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The phrases with which a report states the settings that a table was measured under. */
public final class ExperimentPhrases implements Phrasebook {
  private static final String[] LOADS = {"latency", "deployment", "distance", "rate", "slow"};

  private static final Map<String, Phrase> PHRASES = new LinkedHashMap<>();

  static {
    String delay = "links delayed by # each way[ for latencies and zones]";
    add("linkDelay", When.SET, delay, "0ms", "latency", "deployment");
    add("arrivals", When.SET, "# arrivals", "constant", "latency");
    add("duration", When.ALWAYS, "loads measured for #", "", "latency", "deployment", "distance");
    add("warmup", When.SET_BY_USER, "# of unmeasured load", "", LOADS);
    add("warmupMax", When.SET_BY_USER, "a warm-up of at most #", "0ms", LOADS);
    add("latencyRounds", When.SET_BY_USER, "loads in # turns", "", LOADS);
    add("latencyBaseline", When.SET, "no baselines", "true", "latency");
    add(
        "compileThresholdPercent",
        When.SET_BY_USER,
        "compiler thresholds at #% of the defaults",
        "100");
    add("saturation", When.SET_BY_USER, "bursts of #", "0ms", "latency");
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
    add("faults", When.SET, "faults #", "[]");
    add("linger", When.SET, "linger #", "");
    add("inFlight", When.SET, "requests in flight limited to #", "");
    add("batchBytes", When.SET, "batches of up to #", "");
    add("pendingBytes", When.SET, "up to # of unfinished appends", "");
    add("record.bytes.max", When.SET, "records limited to #", "");
    add("replicationWindow", When.SET, "# messages in flight per follower", "0");
    add("request.deadline", When.SET, "a request deadline of #", "");
    add("storage.stall.max", When.SET, "disk stalls tolerated for #", "");
    add("leader.imbalance.check.interval", When.SET, "leader balancing interval #", "");
  }

  private static void add(String key, When when, String words, String neutral, String... in) {
    PHRASES.put(key, new Phrase(when, words, neutral, List.of(in)));
  }

  @Override
  public Map<String, Phrase> phrases() {
    return Collections.unmodifiableMap(PHRASES);
  }

  @Override
  public List<String> withLoads() {
    return List.of(LOADS);
  }
}
