package io.rvi.bench.footprint;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.history.Payloads;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.ClosedLoop;
import io.rvi.bench.load.ClosedLoopPlan;
import io.rvi.bench.load.Operation;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.load.WarmUpLoad;
import io.rvi.bench.trial.ClusterWarmUp;
import io.rvi.bench.trial.Topics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Measures the warm-up, latency and throughput of several three-node clusters in interleaved
 * rounds, and prints them as ratios to the last cluster. Records are 1 KiB, and the nodes run
 * without fsync by default.
 *
 * <p>Arguments: {@code ROUNDS DIRECTORY PARTITIONS BACKEND[,key=value|,-JvmFlag...]...}. With more
 * than one partition, throughput is also measured on a topic of that size. The clusters warm up in
 * the order given, so the client code of a later cluster may already be compiled.
 */
final class SideBySideBench {
  private static final int NODES = 3;
  private static final int IN_FLIGHT = 2_048;
  private static final Arrivals IDLE_RATE = new Arrivals.Constant(100);
  private static final Duration WINDOW = Duration.ofSeconds(2);
  private static final Duration DEADLINE = Duration.ofSeconds(30);
  private static final WarmUpLimits WARM_UP =
      new WarmUpLimits(Duration.ZERO, Duration.ofMinutes(5));

  /**
   * The number of initial rounds that are not counted. Each kind of load runs new code, which the
   * JIT compiles during these rounds.
   */
  private static final int UNCOUNTED_ROUNDS = 3;

  private static final Payloads RECORDS = new Payloads(1_024, 1);

  /**
   * One cluster with two topics. One topic is replicated on all three nodes, and the other has a
   * single replica on the first topic's leader.
   */
  private record Subject(
      String name, Cluster cluster, LogClient client, Operation three, Operation one) {}

  /** One measurement of one cluster. */
  private interface Figure {
    double of(Subject subject) throws Exception;
  }

  private final int rounds;
  private final List<Subject> subjects = new ArrayList<>();

  private SideBySideBench(int rounds) {
    this.rounds = rounds;
  }

  public static void main(String[] args) throws Exception {
    SideBySideBench bench = new SideBySideBench(Integer.parseInt(args[0]));
    try (Lab lab = Lab.open(Path.of(args[1]))) {
      for (String name : List.of(args).subList(3, args.length)) {
        bench.subjects.add(warm(lab, name));
      }
      bench.measure(Integer.parseInt(args[2]));
    }
  }

  private void measure(int partitions) throws Exception {
    compare(
        "one at a time, 3 replicas, p50 us", s -> p50(WarmUpLoad.closedLoop(s.three(), DEADLINE)));
    compare(
        "100/s, 3 replicas, p50 us", s -> p50(WarmUpLoad.openLoop(s.three(), IDLE_RATE, DEADLINE)));
    compare("one at a time, 1 replica, p50 us", s -> p50(WarmUpLoad.closedLoop(s.one(), DEADLINE)));
    compare(
        "100/s, 1 replica, p50 us", s -> p50(WarmUpLoad.openLoop(s.one(), IDLE_RATE, DEADLINE)));
    for (Subject subject : subjects) {
      warmAtFullSpeed(subject, subject.three());
    }
    compare("records/s, 1 partition", s -> throughput(s.three()));
    if (partitions > 1) {
      Map<Subject, Operation> many = new HashMap<>();
      for (Subject subject : subjects) {
        subject.client().createTopic("many", partitions, NODES).get();
        Operation append = roundRobin(subject.client(), "many", partitions);
        many.put(subject, append);
        warmAtFullSpeed(subject, append);
      }
      compare(
          "records/s, " + partitions + " partitions",
          s -> throughput(Objects.requireNonNull(many.get(s))));
    }
  }

  private static Subject warm(Lab lab, String name) throws Exception {
    String[] words = name.split(",", -1);
    // These timeouts are long enough that a saturated machine causes no failover.
    Map<String, String> settings =
        new HashMap<>(Map.of("flush", "none", "failureDetection", "3s", "request.deadline", "10s"));
    // A warm-up at full speed writes many GiB.
    settings.put("log.retention.ms", "20s");
    // Disable leader balancing, because a new leader would run code that is not compiled yet.
    settings.put("leader.imbalance.check.interval", "0ms");
    List<String> flags = new ArrayList<>(JvmSpec.DEFAULT.withShortPauses().flags());
    for (String word : List.of(words).subList(1, words.length)) {
      if (word.startsWith("-")) {
        flags.add(word);
      } else {
        settings.put(word.split("=", 2)[0], word.split("=", 2)[1]);
      }
    }
    Cluster cluster =
        lab.start(
            ClusterSpec.of(words[0], NODES, Topology.PROCESSES)
                .withSettings(settings)
                .withJvm(new JvmSpec(JvmSpec.DEFAULT.heapMiB(), flags)));
    LogClient client = cluster.connect("producer", Map.of());
    Topics.create(client, "three", NODES);
    Topics.create(client, "one", 1);
    NodeId alone = cluster.leader("one", 0).orElseThrow();
    client.transferLeadership("three", 0, alone).get();
    Operation three = roundRobin(client, "three", 1);
    report(name, ClusterWarmUp.forClosedLoop(cluster, WARM_UP, three, 1, DEADLINE));
    return new Subject(name, cluster, client, three, roundRobin(client, "one", 1));
  }

  /**
   * Runs the load that will be measured until the compilers rest. Many partitions run code that one
   * does not, and compiling it takes minutes.
   */
  private static void warmAtFullSpeed(Subject subject, Operation append) throws Exception {
    report(
        subject.name() + " at full speed",
        new ClusterWarmUp(subject.cluster(), WARM_UP, List.of())
            .apply(WarmUpLoad.saturation(append, IN_FLIGHT, DEADLINE)));
  }

  private static void report(String name, WarmUpCurve curve) throws Exception {
    System.out.printf(
        Locale.ROOT,
        "%s after %.0f s  %s%n",
        curve.steady() ? "warm" : "NOT warm",
        curve.seconds(),
        name);
    sync();
  }

  private static Operation roundRobin(LogClient client, String topic, int partitions) {
    List<ReplicatedLog> logs =
        IntStream.range(0, partitions).mapToObj(i -> client.open(topic, i)).toList();
    return index -> logs.get((int) (index % partitions)).append(RECORDS.stamped(index));
  }

  private void compare(String title, Figure figure) throws Exception {
    double[][] values = new double[subjects.size()][rounds];
    for (int round = -UNCOUNTED_ROUNDS; round < rounds; round++) {
      for (int i = 0; i < subjects.size(); i++) {
        values[i][Math.max(0, round)] = figure.of(subjects.get(i));
      }
    }
    print(title, subjects.stream().map(Subject::name).toList(), values);
  }

  private static double p50(WarmUpLoad load) throws InterruptedException {
    return load.driver().run(WINDOW).p50Ns() / 1e3;
  }

  private static double throughput(Operation append) throws Exception {
    ClosedLoopPlan plan = new ClosedLoopPlan(IN_FLIGHT, Duration.ofMillis(300), WINDOW, DEADLINE);
    double perSecond = new ClosedLoop(plan, append).saturate().committedPerSecond();
    sync();
    return perSecond;
  }

  /** Flushes dirty pages, because write-back from one cluster would throttle the next. */
  private static void sync() throws Exception {
    new ProcessBuilder("sync").start().waitFor(1, TimeUnit.MINUTES);
  }

  private static void print(String figure, List<String> names, double[][] values) {
    double[] last = values[values.length - 1];
    for (int i = 0; i < values.length; i++) {
      double[] own = values[i].clone();
      double[] ratios = new double[own.length];
      Arrays.setAll(ratios, round -> own[round] / last[round]);
      Arrays.sort(own);
      Arrays.sort(ratios);
      System.out.printf(
          Locale.ROOT,
          "%-34s %9.0f  ratio %.2f (%.2f to %.2f)  %s%n",
          figure,
          own[own.length / 2],
          ratios[own.length / 2],
          ratios[0],
          ratios[own.length - 1],
          names.get(i));
    }
  }
}
