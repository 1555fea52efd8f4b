package io.rvi.bench.config;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A named set of values to start from; every one of them can be overridden. */
public enum Preset {
  /** A few seconds a cell, one and three replicas: shows that all works; measures nothing. */
  SMOKE,
  /** A first picture in minutes: one to five replicas. Its figures are a preview. */
  QUICK,
  /**
   * Latency and throughput with intervals at one to five replicas, with and without fsync; failures
   * tolerated; leader and follower outages.
   */
  STANDARD,
  /** All experiments at one to seven replicas, with repetitions that carry intervals. */
  FULL,
  /**
   * Latency at three replicas, the backends equal in all that they can be equal in, with
   * repetitions that carry intervals.
   */
  PARITY,
  /**
   * As {@link #PARITY}, but with the defaults of Apache Kafka 3.9.0 in ZooKeeper mode for isr. A
   * DEGRADED pair.
   */
  KAFKA_DEFAULTS,
  /** As {@link #PARITY}, but with the defaults of Apache Ratis 3.3.0 for raft. A DEGRADED pair. */
  RATIS_DEFAULTS,
  /**
   * What people deploy: three zones, twelve partitions, and two copies before an acknowledgement.
   */
  THREE_ZONES,
  /** isr and raft beside Kafka, etcd and ZooKeeper, at three replicas. */
  REFERENCE;

  private static final Map<String, String> FIVE_BACKENDS =
      Map.ofEntries(
          Map.entry("backend", "isr, raft, kafka, etcd, zookeeper"),
          Map.entry("experiment", "latency, tolerance, outage"),
          Map.entry("replicas", "3"),
          // The only class that all five have.
          Map.entry("flush", "none"),
          // The 3,000 appends that a p99 needs.
          Map.entry("ratePerSecond", "250"),
          Map.entry("duration", "12s"),
          Map.entry("latencyRounds", "6"),
          Map.entry("warmup", "600ms"),
          Map.entry("warmupMax", "5min"),
          Map.entry("saturation", "2250ms"),
          Map.entry("resumeMax", "5s"),
          // Only isr and raft could run these.
          Map.entry("lossRecords", "0"),
          Map.entry("colocatedReplicas", "none"),
          Map.entry(
              "outageEvents", "none, leader-kill, follower-kill, leader-paused, leader-isolated"),
          Map.entry("outageTrials", "5"));

  private static final Map<String, String> ZONES =
      Map.ofEntries(
          Map.entry("experiment", "deployment"),
          Map.entry("replicas", "3"),
          Map.entry("flush", "none, group"),
          Map.entry("flushReplicas", "2, 3, 4, 5, 6, 7, 8, 9"),
          Map.entry("deployments", "raft/group"),
          Map.entry("isr.min.insync.replicas", "2"),
          // The proxies add the rest of a round trip of about 1 ms.
          Map.entry("linkDelay", "lognormal(0.4ms, 0.3)"),
          Map.entry("partitions", "12"),
          Map.entry("producers", "3"),
          Map.entry("consumers", "3"),
          Map.entry("repetitions", "2"),
          Map.entry("ratePerSecond", "100"),
          Map.entry("warmup", "600ms"),
          Map.entry("warmupMax", "12min"),
          // A p99 needs 3,000 appends to the two thirds of the partitions that a node follows.
          Map.entry("duration", "48s"),
          Map.entry("resumeMax", "10s"));

  private static final Map<String, String> LATENCY_AT_THREE =
      Map.of(
          "experiment",
          "latency",
          "replicas",
          "3",
          "flush",
          "none, group",
          "repetitions",
          "10",
          "ratePerSecond",
          "250",
          "warmup",
          "1s",
          "warmupMax",
          "12min",
          "duration",
          "12s",
          "saturation",
          "4s",
          "crashes",
          "false");

  private static final Map<String, String> ONE_TO_FIVE_REPLICAS =
      Map.ofEntries(
          Map.entry("experiment", "latency, tolerance, outage"),
          Map.entry("replicas", "1, 2, 3, 4, 5"),
          Map.entry("flush", "none, group"),
          Map.entry("flushReplicas", "1, 2, 3, 4, 5, 6, 7, 8, 9"),
          Map.entry("minInSync", "1, majority"),
          Map.entry("colocatedReplicas", "3, 5"),
          // One crash trial kills the leader first, the other the followers.
          Map.entry("repetitions", "2"),
          // Intervals of percentiles need ten fresh clusters; crashes are counted.
          Map.entry("latencyReplicas", "1, 2, 3, 4, 5, 6, 7, 8, 9"),
          Map.entry("latencyRounds", "9"),
          Map.entry("latencyRepetitions", "10"),
          Map.entry("warmupMax", "12min"),
          // With the default thresholds, warming ten Raft clusters takes over an hour.
          Map.entry("compileThresholdPercent", "25"),
          // At 140/s, five Raft nodes already queue for two cores.
          Map.entry("ratePerSecond", "100"),
          Map.entry("warmup", "630ms"),
          // Pooled over the repetitions, this gives the 3,000 appends that a p99 needs.
          Map.entry("duration", "4500ms"),
          Map.entry("saturation", "2250ms"),
          Map.entry("resumeMax", "5s"),
          Map.entry("outageRatePerSecond", "100"),
          Map.entry("outageEvents", "none, leader-kill, follower-kill"),
          Map.entry("outageReplicas", "3, 5"),
          Map.entry("outageTrials", "12"),
          Map.entry("outageTrialsElsewhere", "0"),
          Map.entry("outageEventsElsewhere", "leader-kill, follower-kill"),
          // The rest applies if experiment adds slow, rate or durability.
          Map.entry("slowTime", "3s"),
          // Below, too few appends come in four seconds for a p99.
          Map.entry("rates", "1200, 4000, 12000"),
          Map.entry("rateTime", "4s"),
          Map.entry("rateSteps", "1"),
          Map.entry("durabilityFlush", "none, group"),
          Map.entry("writeBack", "30s"),
          Map.entry("durabilityEvents", "ack-set, all"));

  private static final Map<String, String> ALL_EXPERIMENTS =
      Map.ofEntries(
          Map.entry("experiment", "latency, tolerance, outage, slow, rate, durability"),
          Map.entry("replicas", "1, 2, 3, 4, 5, 7"),
          Map.entry("flush", "none, group"),
          Map.entry("flushReplicas", "3"),
          Map.entry("minInSync", "1, 2, majority"),
          Map.entry("repetitions", "5"),
          Map.entry("latencyRepetitions", "10"),
          Map.entry("warmupMax", "12min"),
          Map.entry("ratePerSecond", "200"),
          Map.entry("warmup", "5s"),
          Map.entry("duration", "20s"),
          Map.entry("saturation", "6s"),
          Map.entry("resumeMax", "5s"),
          Map.entry("outageTrials", "50"),
          Map.entry("outageTrialsElsewhere", "10"),
          Map.entry("slowReplicas", "3, 5"),
          Map.entry("slowFollowers", "1, 2, 3"),
          Map.entry("slowTime", "20s"),
          Map.entry("linkCut", "60s"),
          Map.entry("rateReplicas", "3, 5"),
          Map.entry("durabilityReplicas", "3, 5"),
          Map.entry("writeBack", "30s"),
          Map.entry("durabilityTrials", "5"));

  /** The texts that it sets, by key. */
  Map<String, String> texts() {
    return switch (this) {
      case SMOKE ->
          Map.of(
              "replicas", "1, 3",
              "flush", "none",
              "ratePerSecond", "200",
              "warmup", "1s",
              "duration", "3s",
              "saturation", "1s",
              "resumeMax", "3s",
              "colocatedReplicas", "none",
              "lossRecords", "0");
      case QUICK ->
          Map.ofEntries(
              Map.entry("replicas", "1, 2, 3, 5"),
              Map.entry("flush", "none"),
              // At 250/s, five Raft nodes and the client can fill two cores.
              Map.entry("ratePerSecond", "150"),
              Map.entry("warmup", "600ms"),
              Map.entry("warmupMax", "12min"),
              // The 3,000 appends that a p99 needs.
              Map.entry("duration", "20s"),
              Map.entry("latencyRounds", "9"),
              Map.entry("saturation", "2250ms"),
              Map.entry("resumeMax", "3s"));
      case STANDARD -> ONE_TO_FIVE_REPLICAS;
      case FULL -> ALL_EXPERIMENTS;
      case THREE_ZONES -> ZONES;
      case REFERENCE -> FIVE_BACKENDS;
      case PARITY -> LATENCY_AT_THREE;
      case KAFKA_DEFAULTS -> with(LATENCY_AT_THREE, UpstreamDefaults.KAFKA);
      case RATIS_DEFAULTS -> with(LATENCY_AT_THREE, UpstreamDefaults.RATIS);
    };
  }

  /** The name as configuration has it. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static Map<String, String> with(Map<String, String> base, Map<String, String> more) {
    Map<String, String> texts = new TreeMap<>(base);
    texts.putAll(more);
    return texts;
  }
}
