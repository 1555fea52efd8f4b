package io.rvi.bench.internal.experiments.latency;

import io.rvi.api.LogClient;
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
import io.rvi.bench.internal.trial.ClusterWarmUp;
import io.rvi.bench.internal.trial.Clusters;
import io.rvi.bench.internal.trial.LoadTrial;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.internal.trial.StepWork;
import io.rvi.bench.internal.trial.TopicClients;
import io.rvi.bench.internal.trial.Topics;
import io.rvi.bench.internal.trial.TrialContext;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.DirtyPages;
import io.rvi.bench.lab.Heaps;
import io.rvi.bench.lab.Wiring;
import io.rvi.bench.lab.fault.Harm;
import io.rvi.bench.lab.fault.Injected;
import io.rvi.bench.lab.link.Delay;
import io.rvi.bench.load.warmup.WarmUp;
import io.rvi.bench.load.warmup.WarmUpCurve;
import io.rvi.bench.load.warmup.WarmUpLoad;
import io.rvi.spi.Capability;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;

/**
 * Latency and throughput of several replica counts on one fresh cluster, which is warmed once.
 *
 * <p>Each count has its own topic, and one node leads them all. They are measured in interleaved
 * rounds, so that a drift of the machine affects every count. Throughput comes last, because the
 * write-back of its data would disturb the latencies. A topic of several partitions has the cluster
 * to itself.
 */
final class LatencyRun {
  private final TrialContext context;
  private final Shape shape;
  private final Step.LoadStep step;
  private final Random order;
  private final List<Topic> topics = new ArrayList<>();
  private final Map<Cell, LoadFinding> loads = new HashMap<>();

  LatencyRun(TrialContext context, Shape shape, Step.LoadStep step) {
    this.context = context;
    this.shape = shape;
    this.step = step;
    this.order = new Random(context.seed());
  }

  /** One finding for each cell. The cells share a cluster, so a failure fails them all. */
  List<CellFinding> run() throws InterruptedException {
    String failure = StepWork.failure(this::startAndMeasure);
    return step.cells().stream()
        .map(
            cell -> {
              LoadFinding load = failure == null ? loads.get(cell) : null;
              return new CellFinding(cell.name(), step.fork(), load, null, null, failure);
            })
        .toList();
  }

  private void startAndMeasure()
      throws StartException, TrialException, IOException, InterruptedException {
    ClusterSpec spec = context.spec(step.cell());
    Optional<Delay> delay = Loads.delay(shape, step.cell());
    try (Cluster cluster =
            context.lab().start(delay.isPresent() ? spec.withWiring(Wiring.PROXIED) : spec);
        LogClient client = cluster.connect("load", Map.of())) {
      try {
        createTopics(cluster, client);
        WarmUp warmUp =
            ClusterWarmUp.of(
                cluster,
                shape.warmUpLimits(),
                topics.stream().map(topic -> topic.clients.partitions().get(0)).toList());
        warmUp.prime(onAllTopics(LoadTrial::openLoop), closedLoop(cluster));
        Heaps.collect(cluster);
        if (delay.isPresent()) {
          measureOverDelayedLinks(cluster, warmUp, delay.get());
        } else {
          measure(cluster, warmUp);
        }
      } finally {
        topics.forEach(Topic::close);
      }
    }
  }

  private void createTopics(Cluster cluster, LogClient client)
      throws StartException, TrialException, InterruptedException {
    Workload.Layout layout = Layouts.of(shape);
    for (Cell cell : step.cells()) {
      String name = topics.isEmpty() ? LoadTrial.TOPIC : LoadTrial.TOPIC + "-" + topics.size();
      if (topics.isEmpty()) {
        Topics.create(client, name, layout.partitions(), cell.replicas());
      } else {
        Topics.createBeside(cluster, client, name, cell.replicas(), LoadTrial.TOPIC);
      }
      TopicClients clients =
          new TopicClients(cluster, client, name, layout, cell.recordBytes(), context.seed());
      topics.add(
          new Topic(cell, clients, new LoadTrial(cluster, clients, cell, shape, context.seed())));
    }
  }

  /** With a common leader, the widest topic alone exercises every node in its role. */
  private WarmUpLoad closedLoop(Cluster cluster) {
    return cluster.backend().capabilities().contains(Capability.REASSIGNMENT)
        ? topics.get(0).trial.closedLoop()
        : onAllTopics(LoadTrial::closedLoop);
  }

  private WarmUpLoad onAllTopics(Function<LoadTrial, WarmUpLoad> load) {
    return WarmUpLoad.inTurn(topics.stream().map(topic -> load.apply(topic.trial)).toList());
  }

  private void measureOverDelayedLinks(Cluster cluster, WarmUp warmUp, Delay delay)
      throws StartException, TrialException, IOException, InterruptedException {
    for (Topic topic : topics) {
      if (Loads.delay(shape, topic.cell).isPresent()) {
        topic.trial.measureOwnTime();
      }
    }
    Injected delayed = Harm.delayLinks(cluster, delay);
    measure(cluster, warmUp);
    Clusters.evidence(delayed);
  }

  private void measure(Cluster cluster, WarmUp warmUp)
      throws StartException, TrialException, IOException, InterruptedException {
    WarmUpCurve latencyCurve = warmUp.apply(onAllTopics(LoadTrial::openLoop));
    inRounds(cluster, trial -> trial::latencyRound);
    WarmUpCurve throughputCurve = null;
    if (!shape.saturation().isZero()) {
      throughputCurve = warmUp.forFurtherShape().apply(onAllTopics(LoadTrial::saturation));
      inRounds(cluster, trial -> trial::throughputRound);
    }
    for (Topic topic : topics) {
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

  private void inRounds(Cluster cluster, Function<LoadTrial, StepWork> round)
      throws StartException, TrialException, IOException, InterruptedException {
    List<Topic> shuffled = new ArrayList<>(topics);
    for (Topic topic : topics) {
      LoadedCluster.awaitLevel(cluster, topic.clients.topic(), "after the warm-up");
      topic.clients.spreadLeaders();
    }
    for (int i = 0; i < Loads.rounds(shape); i++) {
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
