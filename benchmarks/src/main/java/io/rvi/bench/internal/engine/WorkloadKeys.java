package io.rvi.bench.internal.engine;

import io.rvi.spi.Setting;

/** The keys that spread a load over partitions and clients. */
public final class WorkloadKeys {
  public static final Setting<Integer> PARTITIONS =
      KeyChecks.range(
          "partitions", 1, 1, 1_000, "Partitions of the topic under load, with spread leaders.");

  public static final Setting<Integer> PRODUCERS =
      KeyChecks.range(
          "producers", 1, 1, 64, "Producers that share ratePerSecond, each with its own client.");

  public static final Setting<Integer> CONSUMERS =
      KeyChecks.range(
          "consumers",
          0,
          0,
          64,
          "Consumers in one group that shares the partitions. They add end-to-end latency.");

  private WorkloadKeys() {}
}
