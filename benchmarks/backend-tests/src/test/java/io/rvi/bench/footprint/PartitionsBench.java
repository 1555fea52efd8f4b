package io.rvi.bench.footprint;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.bench.history.Payloads;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.ClosedLoop;
import io.rvi.bench.load.ClosedLoopPlan;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.Operation;
import io.rvi.bench.load.RunningLoad;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Measures the cost of many partitions on three nodes, with 1 KiB records appended round robin.
 *
 * <p>Arguments: {@code throughput|failover BACKEND PARTITIONS WARMUP_S DIRECTORY [key=value...]}.
 */
final class PartitionsBench {
  private static final int NODES = 3;
  private static final int IN_FLIGHT = 2_048;
  private static final int ROUNDS = 3;
  private static final int RATE_PER_SECOND = 250;
  private static final Duration WINDOW = Duration.ofSeconds(5);
  private static final Duration DEADLINE = Duration.ofSeconds(10);
  private static final Payloads RECORDS = new Payloads(1_024, 1);

  private final Cluster cluster;
  private final LogClient client;
  private final Duration warmUp;

  private PartitionsBench(Cluster cluster, Duration warmUp) throws Exception {
    this.cluster = cluster;
    this.client = cluster.connect("producer", Map.of());
    this.warmUp = warmUp;
  }

  public static void main(String[] args) throws Exception {
    Map<String, String> settings = new HashMap<>();
    for (String setting : List.of(args).subList(5, args.length)) {
      int equals = setting.indexOf('=');
      settings.put(setting.substring(0, equals), setting.substring(equals + 1));
    }
    ClusterSpec spec = ClusterSpec.of(args[1], NODES, Topology.PROCESSES).withSettings(settings);
    try (Lab lab = Lab.open(Path.of(args[4]));
        Cluster cluster = lab.start(spec)) {
      var bench = new PartitionsBench(cluster, Duration.ofSeconds(Integer.parseInt(args[3])));
      switch (args[0]) {
        case "throughput" -> bench.throughput(Integer.parseInt(args[2]));
        case "failover" -> bench.failover(Integer.parseInt(args[2]));
        default -> throw new IllegalArgumentException("no measurement " + args[0]);
      }
    }
  }

  /**
   * Warms up the nodes. Each node leads one partition, so that all of them compile the leader's
   * code.
   */
  private void warmUp() throws Exception {
    List<ReplicatedLog> topic = create("warm", NODES);
    for (long startNanos = System.nanoTime(); secondsSince(startNanos) < warmUp.toSeconds(); ) {
      load(topic, NODES, WINDOW);
      long compilerNanos = compilerNanos();
      long windowNanos = System.nanoTime();
      Histogram latency = load(topic, 1, WINDOW).service();
      print(
          "one at a time: p50 %.2f ms, p99 %.2f ms, compilers use %.0f%% of a core",
          latency.getValueAtPercentile(50) / 1e6,
          latency.getValueAtPercentile(99) / 1e6,
          (compilerNanos() - compilerNanos) / 1e7 / secondsSince(windowNanos));
    }
  }

  /** CPU time of the nodes' JIT compiler threads, as Linux counts it. */
  private long compilerNanos() throws IOException {
    long nanos = 0;
    for (NodeId node : cluster.nodes()) {
      Path tasks = Path.of("/proc/" + cluster.pid(node).orElseThrow() + "/task");
      try (DirectoryStream<Path> threads = Files.newDirectoryStream(tasks)) {
        for (Path thread : threads) {
          nanos += compilerNanos(thread);
        }
      }
    }
    return nanos;
  }

  private static long compilerNanos(Path thread) {
    try {
      return Files.readString(thread.resolve("comm")).contains("CompilerThre")
          ? Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", -1)[0])
          : 0;
    } catch (IOException ended) {
      return 0;
    }
  }

  /**
   * Compares the throughput of many partitions with that of one. The single partition is measured
   * first, because the large topic's heartbeats would lower its throughput.
   */
  private void throughput(int partitions) throws Exception {
    warmUp();
    double one = medianThroughput(create("one", 1));
    List<ReplicatedLog> topic = create("many", partitions);
    long epochs = sumOfEpochs("many");
    double many = medianThroughput(topic);
    print("%d elections under load", sumOfEpochs("many") - epochs);
    print("%d partitions keep %.0f%% of one partition's throughput", partitions, 100 * many / one);
  }

  private long sumOfEpochs(String topic) throws Exception {
    return client.describe(topic).get().partitions().stream()
        .mapToLong(TopicDescription.Partition::epoch)
        .sum();
  }

  private double medianThroughput(List<ReplicatedLog> topic) throws Exception {
    load(topic, IN_FLIGHT, WINDOW.multipliedBy(2));
    double[] rates = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      // Flush dirty pages, because write-back from the previous window would throttle this one.
      new ProcessBuilder("sync").start().waitFor(1, TimeUnit.MINUTES);
      ClosedLoop.Result result = load(topic, IN_FLIGHT, WINDOW);
      rates[round] = result.committedPerSecond();
      print("%d partitions: %.0f records/s, %s", topic.size(), rates[round], result.counts());
    }
    Arrays.sort(rates);
    return rates[ROUNDS / 2];
  }

  private void failover(int partitions) throws Exception {
    warmUp();
    List<ReplicatedLog> topic = create("many", partitions);
    load(topic, 2, warmUp.dividedBy(3));
    printIdleCpu();
    for (NodeId node : cluster.nodes().subList(0, 2)) {
      OpenLoopPlan plan =
          new OpenLoopPlan(
              new Arrivals.Constant(RATE_PER_SECOND),
              Duration.ZERO,
              Duration.ofMinutes(2),
              IN_FLIGHT,
              DEADLINE);
      try (RunningLoad load = RunningLoad.start(plan, roundRobin(topic))) {
        Waits.until("a steady load", () -> load.loop().elapsedNs() >= WINDOW.toNanos());
        long led =
            client.describe("many").get().partitions().stream()
                .filter(partition -> partition.leader().filter(node::equals).isPresent())
                .count();
        long startNanos = System.nanoTime();
        cluster.kill(node);
        topic.stream().map(PartitionsBench::served).toList().forEach(CompletableFuture::join);
        print("%s led %d: all served %.1f s after its kill", node, led, secondsSince(startNanos));
      }
      cluster.start(node);
      load(topic, 2, warmUp.dividedBy(4));
    }
  }

  /**
   * Appends one record. It retries once, so that a recovery that outlasts the request deadline is
   * still timed.
   */
  private static CompletableFuture<?> served(ReplicatedLog log) {
    return log.append(RECORDS.stamped(0))
        .exceptionallyCompose(failure -> log.append(RECORDS.stamped(0)));
  }

  private List<ReplicatedLog> create(String name, int partitions) throws Exception {
    long startNanos = System.nanoTime();
    client.createTopic(name, partitions, NODES).get();
    print("created %d partitions in %.1f s", partitions, secondsSince(startNanos));
    return IntStream.range(0, partitions).mapToObj(i -> client.open(name, i)).toList();
  }

  private void printIdleCpu() throws InterruptedException, IOException {
    TimeUnit.SECONDS.sleep(
        WINDOW.toSeconds()); // Let the timers and fsyncs of the previous load finish first.
    long beforeNanos = cpuNanos();
    long compilerNanos = compilerNanos();
    long startNanos = System.nanoTime();
    TimeUnit.SECONDS.sleep(WINDOW.toSeconds());
    print(
        "idle nodes together use %.0f%% of a core, their compilers %.0f%% of one",
        (cpuNanos() - beforeNanos) / 1e7 / secondsSince(startNanos),
        (compilerNanos() - compilerNanos) / 1e7 / secondsSince(startNanos));
  }

  private long cpuNanos() {
    return cluster.nodes().stream()
        .map(node -> ProcessHandle.of(cluster.pid(node).orElseThrow()).orElseThrow())
        .mapToLong(process -> process.info().totalCpuDuration().orElseThrow().toNanos())
        .sum();
  }

  private static ClosedLoop.Result load(List<ReplicatedLog> topic, int inFlight, Duration length)
      throws InterruptedException {
    ClosedLoopPlan plan = new ClosedLoopPlan(inFlight, Duration.ofSeconds(1), length, DEADLINE);
    return new ClosedLoop(plan, roundRobin(topic)).saturate();
  }

  private static Operation roundRobin(List<ReplicatedLog> topic) {
    return index -> topic.get((int) (index % topic.size())).append(RECORDS.stamped(index));
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }

  private static void print(String format, Object... arguments) {
    System.out.println(String.format(Locale.ROOT, format, arguments));
  }
}
