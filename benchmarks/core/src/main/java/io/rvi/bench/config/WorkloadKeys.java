package io.rvi.bench.config;

import io.rvi.bench.plan.Workload.Layout;
import io.rvi.spi.Setting;
import java.util.List;

/** The keys that spread a load over partitions and clients. */
public final class WorkloadKeys {
  /** The value of {@link #FILE} that names no file. */
  public static final String NO_FILE = "none";

  public static final int PARTITIONS_MAX = 1_000;

  /** The maximum number of producers, and also the maximum number of consumers. */
  public static final int CLIENTS_MAX = 100;

  public static final Setting<String> FILE =
      UserPaths.file(
          "workload",
          NO_FILE,
          "An OpenMessaging Benchmark workload file. It overrides the preset, and keys that you"
              + " set override it.");

  public static final Setting<Integer> PARTITIONS =
      KeyChecks.range(
          "partitions",
          1,
          1,
          PARTITIONS_MAX,
          "The number of partitions under load. Their leaders are spread over the nodes.");

  public static final Setting<Integer> PRODUCERS =
      KeyChecks.range(
          "producers",
          1,
          1,
          CLIENTS_MAX,
          "The number of producers. They share ratePerSecond, and each has its own client.");

  public static final Setting<Integer> CONSUMERS =
      KeyChecks.range(
          "consumers",
          0,
          0,
          CLIENTS_MAX,
          "The number of consumers, which divide the partitions among them. With consumers, a run"
              + " also measures end-to-end latency.");

  /** The keys of a {@link Layout}. */
  public static final List<Setting<Integer>> LAYOUT = List.of(PARTITIONS, PRODUCERS, CONSUMERS);

  private WorkloadKeys() {}

  /** Returns a run's layout, or throws a {@code ConfigException} if it is invalid. */
  public static Layout layout(RunConfig config) {
    int partitions = config.value(PARTITIONS);
    int consumers = config.value(CONSUMERS);
    if (consumers > partitions) {
      throw config.refusal(CONSUMERS, tooManyConsumers(consumers, partitions));
    }
    return new Layout(partitions, config.value(PRODUCERS), consumers);
  }

  /** The error message for more consumers than partitions. */
  public static String tooManyConsumers(int consumers, int partitions) {
    return (consumers + " exceeds partitions, " + partitions)
        + ", so some would have nothing to read; lower consumers or raise partitions";
  }
}
