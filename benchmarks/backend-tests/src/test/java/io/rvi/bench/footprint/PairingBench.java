package io.rvi.bench.footprint;

import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.analysis.PairedRatio;
import io.rvi.bench.analysis.PairedRatio.Series;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.history.Payloads;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.Operation;
import io.rvi.bench.load.RunningLoad;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.load.WarmUpLoad;
import io.rvi.bench.stats.Interval;
import io.rvi.bench.trial.ClusterWarmUp;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.PairedGroup;
import io.rvi.bench.trial.Topics;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Validates the paired measurement method, in which clusters run side by side and take turns under
 * short slices of load. It uses real multi-process clusters, at 100 appends a second. It prints
 * latency ratios with their intervals, and exits with 1 if any ratio misses its target.
 *
 * <ul>
 *   <li>{@code itself BACKEND REPETITIONS WARM_UP_MAX_S DIRECTORY}: two fresh clusters of three
 *       nodes per repetition. The interval of their ratio should contain 1, and lie above 1 once
 *       the client holds back each acknowledgement by 15% of its latency.
 *   <li>{@code neighbour BACKEND,NEIGHBOUR... BLOCKS WARM_UP_MAX_S DIRECTORY}: five nodes of each
 *       backend, with topics of one to five replicas. The first cluster of each backend is measured
 *       in blocks of slices. The other clusters are idle during half of a block's slices, and
 *       paused during the rest. Idle neighbours should add less than 5% to the latency.
 *   <li>{@code thresholds BACKEND REPETITIONS WARM_UP_MAX_S DIRECTORY}: like {@code itself}, but
 *       the second cluster has a quarter of the JIT thresholds. The ratio should be within 10% of
 *       1.
 * </ul>
 */
public final class PairingBench {
  private static final Duration DEADLINE = Duration.ofSeconds(10);
  private static final OpenLoopPlan SLICE =
      new OpenLoopPlan(
          new Arrivals.Constant(100),
          Duration.ofMillis(20),
          Duration.ofMillis(200),
          1_000,
          DEADLINE);

  /**
   * The load that runs while the neighbouring clusters are idle or paused. It is shorter than the
   * failure detection time, because an election after a pause would leave those clusters busy with
   * JIT compilation.
   */
  private static final OpenLoopPlan BRIEF_SLICE =
      new OpenLoopPlan(
          SLICE.arrivals(), Duration.ofMillis(20), Duration.ofMillis(80), 1_000, DEADLINE);

  private static final int ROUNDS = 30;
  private static final int BLOCK_SLICES = 20;
  private static final double SLOWED_BY = 0.15;
  private static final double NEIGHBOUR_MAX = 1.05;
  private static final double THRESHOLDS = 0.25;
  private static final double EQUIVALENT_WITHIN = 0.1;

  /**
   * The wait before each brief slice of load. It lets resumed nodes catch up on the heartbeats that
   * the pause delayed.
   */
  private static final Duration SETTLING = Duration.ofMillis(200);

  private final Lab lab;
  private final WarmUpLimits limits;
  private final Random order = new Random(1);

  private PairingBench(Lab lab, WarmUpLimits limits) {
    this.lab = lab;
    this.limits = limits;
  }

  /** Runs the benchmark with the arguments that the class comment describes. */
  public static void main(String[] args) throws Exception {
    boolean holds;
    try (Lab lab = Lab.open(Path.of(args[4]))) {
      lab.shareClasses();
      PairingBench bench =
          new PairingBench(
              lab,
              new WarmUpLimits(Duration.ofSeconds(1), Duration.ofSeconds(Long.parseLong(args[3]))));
      int count = Integer.parseInt(args[2]);
      holds =
          switch (args[0]) {
            case "itself" -> bench.itself(args[1], count);
            case "thresholds" -> bench.thresholds(args[1], count);
            case "neighbour" -> bench.neighbours(List.of(args[1].split(",")), count);
            default ->
                throw new IllegalArgumentException(
                    "use itself, thresholds or neighbour, not " + args[0]);
          };
    }
    System.exit(holds ? 0 : 1);
  }

  private boolean itself(String backend, int repetitions) throws Exception {
    Pairs pairs = pairs(backend, repetitions, JvmSpec.DEFAULT);
    Interval same = say(backend + " against itself", pairs.second(), pairs.first());
    return say(backend + " slowed by 15% against itself", pairs.slowed(), pairs.first()).low() > 1
        && same.low() <= 1
        && same.high() >= 1;
  }

  private boolean thresholds(String backend, int repetitions) throws Exception {
    Pairs pairs = pairs(backend, repetitions, JvmSpec.DEFAULT.withThresholdScaling(THRESHOLDS));
    Interval ratio =
        say(backend + " with lower over default thresholds", pairs.second(), pairs.first());
    return ratio.low() >= 1 - EQUIVALENT_WITHIN && ratio.high() <= 1 + EQUIVALENT_WITHIN;
  }

  /**
   * The median latencies of each slice of load, in three series: a cluster with default JVMs, a
   * second cluster, and that second cluster with delayed acknowledgements.
   */
  private record Pairs(List<Series> first, List<Series> second, List<Series> slowed) {}

  private Pairs pairs(String backend, int repetitions, JvmSpec secondJvm) throws Exception {
    Pairs pairs = new Pairs(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (int fork = 0; fork < repetitions; fork++) {
      Warm one = new Warm(backend, 3, JvmSpec.DEFAULT);
      Warm other = new Warm(backend, 3, secondJvm);
      List<List<Double>> medians = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
      Map<Warm, String> failures =
          PairedGroup.run(
              fork % 2 == 0 ? List.of(one, other) : List.of(other, one),
              order,
              set -> {
                set.each(Warm::start);
                set.each(Warm::settle);
                set.inRounds(
                    ROUNDS,
                    own ->
                        own.equals(one)
                            ? List.of(() -> medians.get(0).add(slice(one::append)))
                            : List.of(
                                () -> medians.get(1).add(slice(other::append)),
                                () -> medians.get(2).add(slice(slowed(other::append)))));
              });
      if (!failures.isEmpty()) {
        throw new IllegalStateException(failures.values().toString());
      }
      pairs.first().add(new Series(fork, 0, medians.get(0)));
      pairs.second().add(new Series(fork, 0, medians.get(1)));
      pairs.slowed().add(new Series(fork, 0, medians.get(2)));
    }
    return pairs;
  }

  private static Operation slowed(Operation append) {
    return index -> {
      long startNs = System.nanoTime();
      return append
          .start(index)
          .thenRun(
              () -> {
                long untilNs =
                    startNs + Math.round((1 + SLOWED_BY) * (System.nanoTime() - startNs));
                while (System.nanoTime() < untilNs) {
                  Thread.onSpinWait();
                }
              });
    };
  }

  private boolean neighbours(List<String> backends, int blocks) throws Exception {
    List<Warm> all =
        backends.stream().map(backend -> new Warm(backend, 5, JvmSpec.DEFAULT)).toList();
    for (Warm one : all) {
      one.start();
    }
    for (Warm one : all) {
      one.settle();
    }
    boolean holds = true;
    for (Warm measured :
        all.stream().filter(one -> all.get(backends.indexOf(one.backend)).equals(one)).toList()) {
      List<Warm> others = all.stream().filter(one -> !one.equals(measured)).toList();
      List<Series> beside = new ArrayList<>();
      List<Series> alone = new ArrayList<>();
      for (int block = 0; block < blocks; block++) {
        List<Double> idle = new ArrayList<>();
        List<Double> stopped = new ArrayList<>();
        for (int pair = 0; pair < BLOCK_SLICES; pair++) {
          boolean stopsFirst = order.nextBoolean();
          for (boolean stops : List.of(stopsFirst, !stopsFirst)) {
            (stops ? stopped : idle).add(briefSlice(measured, stops ? others : List.of()));
          }
        }
        beside.add(new Series(block, 0, idle));
        alone.add(new Series(block, 0, stopped));
      }
      holds &=
          say(measured.backend + " beside idle over stopped neighbours", beside, alone).high()
              < NEIGHBOUR_MAX;
    }
    return holds;
  }

  private static double briefSlice(Warm measured, List<Warm> stopped) throws InterruptedException {
    Thread.sleep(SETTLING.toMillis());
    stopped.forEach(one -> one.cluster().nodes().forEach(one.cluster()::pause));
    try {
      return slice(BRIEF_SLICE, measured::append);
    } finally {
      stopped.forEach(one -> one.cluster().nodes().forEach(one.cluster()::resume));
    }
  }

  private static double slice(Operation append) throws InterruptedException {
    return slice(SLICE, append);
  }

  private static double slice(OpenLoopPlan plan, Operation append) throws InterruptedException {
    try (RunningLoad load = RunningLoad.start(plan, append)) {
      return (double) SliceMarks.parts(load.await(), 1).get(0).p50Ns();
    }
  }

  private static Interval say(String what, List<Series> over, List<Series> under) {
    Figure ratio = PairedRatio.of(over, under).orElseThrow().figure();
    String few = "an interval needs " + PairedRatio.REPETITIONS_MIN + " repetitions or blocks";
    Interval interval =
        new Interval(
            Objects.requireNonNull(ratio.low(), few),
            Objects.requireNonNull(ratio.value()),
            Objects.requireNonNull(ratio.high(), few));
    System.out.printf(
        Locale.ROOT,
        "%s: %.3f (%.3f to %.3f)%n",
        what,
        interval.estimate(),
        interval.low(),
        interval.high());
    return interval;
  }

  /**
   * A cluster with one topic for each replica count. The load goes to the topic with the most
   * replicas.
   */
  private final class Warm implements PairedGroup.Member {
    private final String backend;
    private final int nodes;
    private final JvmSpec jvm;
    private final Payloads payloads = new Payloads(1_024, 1);
    private @Nullable Cluster cluster;
    private @Nullable LogClient client;
    private @Nullable ReplicatedLog log;
    private @Nullable ClusterWarmUp warmUp;

    Warm(String backend, int nodes, JvmSpec jvm) {
      this.jvm = jvm;
      this.backend = backend;
      this.nodes = nodes;
    }

    Cluster cluster() {
      return Objects.requireNonNull(cluster);
    }

    CompletableFuture<?> append(long index) {
      return Objects.requireNonNull(log).append(payloads.stamped(index));
    }

    private WarmUpLoad paced() {
      return WarmUpLoad.openLoop(this::append, SLICE.arrivals(), DEADLINE);
    }

    void start() throws StartException, TrialException, InterruptedException {
      cluster = lab.start(ClusterSpec.of(backend, nodes, Topology.PROCESSES).withJvm(jvm));
      client = cluster.connect("load", Map.of());
      Topics.create(client, "n" + nodes, nodes);
      for (int replicas = 1; replicas < nodes; replicas++) {
        Topics.createBeside(cluster, client, "n" + replicas, replicas, "n" + nodes);
      }
      log = client.open("n" + nodes, 0);
      warmUp = new ClusterWarmUp(cluster, limits, List.of(log));
      warmUp.prepare(paced(), WarmUpLoad.closedLoop(this::append, DEADLINE));
    }

    void settle() throws TrialException, InterruptedException {
      level();
      WarmUpCurve curve = Objects.requireNonNull(warmUp).apply(paced());
      System.out.printf(
          Locale.ROOT,
          "%s: warm-up of %.0f s, steady: %s%n",
          backend,
          curve.seconds(),
          curve.steady());
    }

    void level() throws TrialException, InterruptedException {
      for (int replicas = 1; replicas <= nodes; replicas++) {
        LoadedCluster.awaitLevel(cluster(), "n" + replicas, "before a measurement");
        Topics.spreadLeaders(cluster(), Objects.requireNonNull(client), "n" + replicas);
      }
    }

    @Override
    public void close() {
      if (cluster != null) {
        cluster.close();
      }
    }
  }
}
