package io.rvi.bench.internal.experiments.latency;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.LoadBytes;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.experiment.Workload;
import io.rvi.bench.internal.analysis.Layouts;
import io.rvi.bench.internal.analysis.Loads;
import io.rvi.bench.internal.marks.AuditMarks;
import io.rvi.bench.internal.stored.RunFiles;
import io.rvi.bench.internal.trial.ClusterWarmUp;
import io.rvi.bench.internal.trial.Clusters;
import io.rvi.bench.internal.trial.LoadTrial;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.internal.trial.StealBudget;
import io.rvi.bench.internal.trial.StepWork;
import io.rvi.bench.internal.trial.TopicClients;
import io.rvi.bench.internal.trial.Topics;
import io.rvi.bench.internal.trial.TrialContext;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.DirtyPages;
import io.rvi.bench.lab.NodeRenewal;
import io.rvi.bench.lab.Wiring;
import io.rvi.bench.lab.fault.Harm;
import io.rvi.bench.lab.fault.Injected;
import io.rvi.bench.lab.link.Delay;
import io.rvi.bench.load.warmup.WarmUpCurve;
import io.rvi.bench.load.warmup.WarmUpLoad;
import io.rvi.spi.Capability;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Latency and throughput of several replica counts on one fresh cluster, which is warmed once.
 *
 * <p>Each count has its own topic, and one node leads them all. They are measured in interleaved
 * rounds, so that a drift of the machine affects every count. Throughput comes last, because the
 * write-back of its data would disturb the latencies. A topic of several partitions has the cluster
 * to itself.
 *
 * <p>Flush classes follow each other, each on new, empty nodes in the same JVMs.
 */
final class LatencyRun {
  private final TrialContext context;
  private final Shape shape;
  private final int repetitions;
  private final Step.LoadStep step;
  private final Random order;
  private final List<Topic> topics = new ArrayList<>();
  private final Map<Cell, LoadFinding> loads = new HashMap<>();

  /** The widest topic's replicas, leader first. Every topic takes a prefix, so JVMs keep roles. */
  private List<NodeId> placement = List.of();

  LatencyRun(TrialContext context, Shape shape, int repetitions, Step.LoadStep step) {
    this.context = context;
    this.shape = shape;
    this.repetitions = repetitions;
    this.step = step;
    this.order = new Random(context.seed());
  }

  /** One finding for each cell. The cells share a cluster, so a failure fails them all. */
  List<CellFinding> run() throws InterruptedException {
    String failure = StepWork.failure(this::startAndMeasure);
    return step.cells().stream()
        .map(
            cell -> {
              LoadFinding load = loads.get(cell);
              // A later failure must not hide a broken promise.
              boolean isKept = failure == null || (load != null && AuditMarks.hasLoss(load));
              return new CellFinding(
                  cell.name(), step.fork(), isKept ? load : null, null, null, failure);
            })
        .toList();
  }

  private void startAndMeasure()
      throws StartException, TrialException, IOException, InterruptedException {
    ClusterSpec spec = context.spec(step.cell());
    boolean delayed = Loads.delay(shape, step.cell()).isPresent();
    try (Cluster cluster = context.lab().start(delayed ? spec.withWiring(Wiring.PROXIED) : spec)) {
      ClusterWarmUp warmUp = null;
      for (List<Cell> cells : byFlush(step)) {
        if (warmUp != null) {
          NodeRenewal.run(cluster, context.spec(cells.get(0)).settings());
        }
        warmUp = warmAndMeasure(cluster, cells, warmUp);
      }
    }
  }

  /** A step's cells by flush class, in the order in which they are measured. */
  static Collection<List<Cell>> byFlush(Step.LoadStep step) {
    return step.cells().stream()
        .collect(Collectors.groupingBy(Cell::flush, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  private ClusterWarmUp warmAndMeasure(
      Cluster cluster, List<Cell> cells, @Nullable ClusterWarmUp earlier)
      throws StartException, TrialException, IOException, InterruptedException {
    try (LogClient client = cluster.connect("load", Map.of())) {
      try {
        createTopics(cluster, client, cells);
        ClusterWarmUp warmUp =
            new ClusterWarmUp(
                cluster,
                shape.warmUpLimits(),
                topics.stream().map(topic -> topic.clients.partitions().get(0)).toList());
        if (context.found().hasWarmClient(step.fork())) {
          warmUp.withWarmClient();
        }
        // Without reassignment, a JVM that only ever followed might lead now.
        if (earlier != null && canPlace(cluster)) {
          warmUp.continueFrom(earlier);
        }
        warmUp.prepare(onAllTopics(LoadTrial::openLoop), closedLoop(cluster));

        Optional<Delay> delay = Loads.delay(shape, cells.get(0));
        if (delay.isPresent()) {
          measureOverDelayedLinks(cluster, warmUp, delay.get());
        } else {
          measure(cluster, warmUp);
        }
        return warmUp;
      } finally {
        topics.forEach(Topic::close);
        topics.clear();
      }
    }
  }

  private static boolean canPlace(Cluster cluster) {
    return cluster.backend().capabilities().contains(Capability.REASSIGNMENT);
  }

  private void createTopics(Cluster cluster, LogClient client, List<Cell> cells)
      throws StartException, TrialException, InterruptedException {
    Workload.Layout layout = Layouts.of(shape);
    for (Cell cell : cells) {
      String name = topics.isEmpty() ? LoadTrial.TOPIC : LoadTrial.TOPIC + "-" + topics.size();
      if (placement.isEmpty()) {
        Topics.create(client, name, layout.partitions(), cell.replicas());
        placement = Topics.placement(client, name);
        Topics.spreadLeaders(cluster, client, name);
      } else {
        Topics.createOn(cluster, client, name, placement.subList(0, cell.replicas()));
      }
      TopicClients clients =
          new TopicClients(cluster, client, name, layout, cell.recordBytes(), context.seed());
      LoadTrial trial = new LoadTrial(cluster, clients, cell, shape, context.seed());
      trial.keepSlowest();
      topics.add(new Topic(cell, clients, trial));
    }
  }

  /** With a common leader, the widest topic alone exercises every node in its role. */
  private WarmUpLoad closedLoop(Cluster cluster) {
    return canPlace(cluster)
        ? topics.get(0).trial.closedLoop()
        : onAllTopics(LoadTrial::closedLoop);
  }

  private WarmUpLoad onAllTopics(Function<LoadTrial, WarmUpLoad> load) {
    return WarmUpLoad.inTurn(topics.stream().map(topic -> load.apply(topic.trial)).toList());
  }

  private void measureOverDelayedLinks(Cluster cluster, ClusterWarmUp warmUp, Delay delay)
      throws StartException, TrialException, IOException, InterruptedException {
    for (Topic topic : topics) {
      if (Loads.delay(shape, topic.cell).isPresent()) {
        topic.trial.measureOwnTime();
      }
    }
    Injected delayed = Harm.delayLinks(cluster, delay);
    measure(cluster, warmUp);
    Clusters.evidence(delayed);
    delayed.heal();
  }

  private void measure(Cluster cluster, ClusterWarmUp warmUp)
      throws StartException, TrialException, IOException, InterruptedException {
    WarmUpCurve latencyCurve =
        shared(warmUp.apply(onAllTopics(LoadTrial::openLoop)), "warm-up.json");
    StealBudget budget = StealBudget.of(shape, repetitions, context.found().cells);
    inRounds(cluster, Loads.rounds(shape), trial -> () -> trial.latencyRound(budget));
    List<Topic> lossy = new ArrayList<>();
    for (Topic topic : topics) {
      if (topic.trial.readLatencyBack().records().lost() > 0) {
        lossy.add(topic);
      }
    }
    // Recorded at once, in case the throughput load fails.
    finish(lossy, latencyCurve, null);
    WarmUpCurve throughputCurve = null;
    if (!shape.saturation().isZero()) {
      throughputCurve =
          shared(warmUp.apply(onAllTopics(LoadTrial::saturation)), "throughput-warm-up.json");
      inRounds(cluster, Loads.throughputRounds(shape), trial -> trial::throughputRound);
    }
    finish(topics, latencyCurve, throughputCurve);
  }

  private void finish(
      List<Topic> some, WarmUpCurve latencyCurve, @Nullable WarmUpCurve throughputCurve)
      throws TrialException, IOException, InterruptedException {
    for (Topic topic : some) {
      Step place = new Step.CellStep(topic.cell, step.fork());
      LoadBytes bytes = topic.bytes.asLoadBytes(topic.cell.recordBytes());
      loads.put(
          topic.cell,
          topic.trial.finish(
              context.raw(),
              place,
              "latency",
              name -> context.raw().file(place, name),
              latencyCurve,
              throughputCurve,
              bytes));
    }
  }

  /** A curve that several cells share is stored once, with the widest; findings get its stages. */
  private WarmUpCurve shared(WarmUpCurve curve, String name) throws IOException {
    if (topics.size() == 1) {
      return curve;
    }
    Step place = new Step.CellStep(topics.get(0).cell, step.fork());
    Files.writeString(context.raw().file(place, name), RunFiles.write(curve));
    return curve.byStage();
  }

  private void inRounds(Cluster cluster, int rounds, Function<LoadTrial, StepWork> round)
      throws StartException, TrialException, IOException, InterruptedException {
    List<Topic> shuffled = new ArrayList<>(topics);
    for (Topic topic : topics) {
      LoadedCluster.awaitLevel(cluster, topic.clients.topic(), "after the warm-up");
      topic.clients.spreadLeaders();
    }
    for (int i = 0; i < rounds; i++) {
      Collections.shuffle(shuffled, order);
      for (Topic topic : shuffled) {
        DirtyPages.writeBack(cluster);
        ByteCount before = ByteCount.of(cluster, topic.clients);
        round.apply(topic.trial).run();
        // A follower that is still catching up would work during the next topic's round.
        LoadedCluster.awaitLevel(
            cluster, topic.clients.topic(), "after load on " + topic.cell.name());
        topic.bytes = topic.bytes.plusGrowth(before, ByteCount.of(cluster, topic.clients));
      }
    }
  }

  /** One cell's topic, and what was measured on it besides the trial's own figures. */
  private static final class Topic {
    private final Cell cell;
    private final TopicClients clients;
    private final LoadTrial trial;
    private ByteCount bytes = ByteCount.ZERO;

    Topic(Cell cell, TopicClients clients, LoadTrial trial) {
      this.cell = cell;
      this.clients = clients;
      this.trial = trial;
    }

    void close() {
      trial.close();
      clients.close();
    }
  }
}
