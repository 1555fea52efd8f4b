package io.rvi.bench.internal.experiments.latency;

import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.experiment.Workload;
import io.rvi.bench.internal.analysis.Layouts;
import io.rvi.bench.internal.analysis.Loads;
import io.rvi.bench.internal.analysis.Pairing;
import io.rvi.bench.internal.marks.AuditMarks;
import io.rvi.bench.internal.stored.RunFiles;
import io.rvi.bench.internal.trial.ClusterWarmUp;
import io.rvi.bench.internal.trial.Clusters;
import io.rvi.bench.internal.trial.Contender;
import io.rvi.bench.internal.trial.FindingsLog;
import io.rvi.bench.internal.trial.Held;
import io.rvi.bench.internal.trial.LoadTrial;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.internal.trial.Room;
import io.rvi.bench.internal.trial.StepWork;
import io.rvi.bench.internal.trial.TopicClients;
import io.rvi.bench.internal.trial.Topics;
import io.rvi.bench.internal.trial.TrialContext;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.DirtyPages;
import io.rvi.bench.lab.Topology;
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
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Fresh JVMs with a cluster for each flush class and a topic for each cell. The cells differ in
 * nothing but those and their replica count. One JVM leads all topics, so that JVMs keep their
 * roles and one warm-up serves every topic.
 */
final class ClusterContender implements Contender {
  /** Counting bytes lists every file, so only so many slices of a topic do it. */
  private static final int COUNTED_SLICES = 3;

  /** Fewer dirty bytes do not get a later slice throttled. */
  private static final long UNWRITTEN_BYTES_MAX = 1 << 20;

  private final TrialContext context;
  private final Plan plan;
  private final Shape shape;
  private final List<Cell> cells;
  private final int fork;
  private final ClusterSpec spec;
  private final Held held = new Held();
  private final List<Topic> topics = new ArrayList<>();
  private final Map<Cell, LoadFinding> loads = new HashMap<>();
  private List<NodeId> placement = List.of();
  private @Nullable ClusterWarmUp warmUp;
  private final List<Cluster> clusters = new ArrayList<>();
  private final List<Injected> delayed = new ArrayList<>();
  private @Nullable WarmUpCurve latencyCurve;
  private @Nullable WarmUpCurve throughputCurve;

  /** {@code cells} start with the widest. */
  ClusterContender(TrialContext context, Plan plan, List<Cell> cells, int fork) {
    this.context = context;
    this.plan = plan;
    this.shape = plan.shape();
    this.cells = List.copyOf(cells);
    this.fork = fork;
    this.spec = spec(plan, cells.get(0), context.spec(cells.get(0)));
  }

  /** The widest cell's own cluster, as the plan's loads need it. */
  static ClusterSpec spec(Plan plan, Cell widest, ClusterSpec own) {
    return new ClusterSpec(
        own.backend(),
        own.nodes(),
        Pairing.isInOneJvm(plan) ? Topology.EMBEDDED : own.topology(),
        own.settings(),
        own.services(),
        own.jvm(),
        Loads.delay(plan.shape(), widest).isPresent() ? Wiring.PROXIED : own.wiring(),
        own.volumes());
  }

  /** The flush classes share their node JVMs, but each has its own services. */
  static Room.Need need(ClusterSpec spec, List<Cell> cells) {
    Room.Need one = Room.Need.of(spec, cells.get(0));
    long clusters = cells.stream().map(Cell::flush).distinct().count();
    return new Room.Need(
        one.nodes(), one.nodeBytes(), clusters * one.serviceBytes(), one.isEmbedded());
  }

  private Optional<Delay> delay() {
    return Loads.delay(shape, cells.get(0));
  }

  @Override
  public String name() {
    return cells.get(0).backend();
  }

  @Override
  public Flush flush() {
    return Collections.min(cells.stream().map(Cell::flush).toList());
  }

  @Override
  public int replicas() {
    return spec.nodes();
  }

  @Override
  public Room.Need need() {
    return need(spec, cells);
  }

  @Override
  public void start(int set) throws StartException, TrialException, InterruptedException {
    List<WarmUpLoad> closedLoops = new ArrayList<>();
    for (List<Cell> flushClass : Room.group(cells, Cell::flush)) {
      List<Topic> own = startCluster(flushClass);
      // With a common leader, the widest topic alone exercises every node in its role.
      boolean hasCommonLeader =
          clusters.get(0).backend().capabilities().contains(Capability.REASSIGNMENT);
      own.subList(0, hasCommonLeader ? 1 : own.size())
          .forEach(topic -> closedLoops.add(topic.trial.closedLoop()));
    }
    if (Pairing.applies(plan)) {
      topics.forEach(topic -> topic.trial.joinSet(set));
    }
    warmUp =
        new ClusterWarmUp(
            clusters.get(0),
            shape.warmUpLimits(),
            topics.stream().map(topic -> topic.clients.partitions().get(0)).toList());
    if (Pairing.isInOneJvm(plan)) {
      warmUp.inOneJvm();
    }
    warmUp.prepare(onAllTopics(LoadTrial::openLoop), WarmUpLoad.inTurn(closedLoops));
  }

  /** Starts the cluster of one flush class, as wide as the first, and returns its topics. */
  private List<Topic> startCluster(List<Cell> own)
      throws StartException, TrialException, InterruptedException {
    Cluster cluster =
        held.add(
            clusters.isEmpty()
                ? context.lab().start(spec)
                : context
                    .lab()
                    .startBeside(
                        clusters.get(0), spec.withSettings(context.spec(own.get(0)).settings())));
    clusters.add(cluster);
    LogClient client = held.add(cluster.connect("load", Map.of()));
    Workload.Layout layout = Layouts.of(shape);
    List<Topic> created = new ArrayList<>();
    for (Cell cell : own) {
      String name = created.isEmpty() ? LoadTrial.TOPIC : LoadTrial.TOPIC + "-" + created.size();
      if (placement.isEmpty()) {
        Topics.create(client, name, layout.partitions(), cell.replicas());
        placement = Topics.placement(client, name);
        Topics.spreadLeaders(cluster, client, name);
      } else {
        Topics.createOn(cluster, client, name, placement.subList(0, cell.replicas()));
      }
      TopicClients clients =
          held.add(
              new TopicClients(cluster, client, name, layout, cell.recordBytes(), context.seed()));
      LoadTrial trial = held.add(new LoadTrial(cluster, clients, cell, shape, context.seed()));
      trial.keepSlowest();
      created.add(new Topic(cell, cluster, client, clients, trial));
    }
    topics.addAll(created);
    return created;
  }

  private WarmUpLoad onAllTopics(Function<LoadTrial, WarmUpLoad> load) {
    return WarmUpLoad.inTurn(topics.stream().map(topic -> load.apply(topic.trial)).toList());
  }

  @Override
  public void settle() throws TrialException, IOException, InterruptedException {
    level();
    if (delay().isPresent()) {
      for (Topic topic : topics) {
        if (Loads.delay(shape, topic.cell).isPresent()) {
          topic.trial.measureOwnTime();
        }
      }
      clusters.forEach(cluster -> delayed.add(Harm.delayLinks(cluster, delay().get())));
    }
    latencyCurve = warm(LoadTrial::openLoop, "warm-up.json");
  }

  /** A curve that several cells share is stored once, with the widest; findings get its stages. */
  private WarmUpCurve warm(Function<LoadTrial, WarmUpLoad> load, String file)
      throws TrialException, IOException, InterruptedException {
    WarmUpCurve curve = Objects.requireNonNull(warmUp).apply(onAllTopics(load));
    if (topics.size() == 1) {
      return curve;
    }
    Files.writeString(
        context.raw().file(new Step.CellStep(cells.get(0), fork), file), RunFiles.write(curve));
    return curve.byStage();
  }

  @Override
  public void level() throws TrialException, IOException, InterruptedException {
    for (Topic topic : topics) {
      LoadedCluster.awaitLevel(topic.cluster, topic.clients.topic(), "after the warm-up");
      Topics.spreadLeaders(topic.cluster, topic.client, topic.clients.topic());
    }
    for (Cluster cluster : clusters) {
      DirtyPages.writeBack(cluster);
    }
  }

  @Override
  public List<StepWork> latencySlices() {
    return topics.stream().<StepWork>map(topic -> () -> slice(topic)).toList();
  }

  private void slice(Topic topic)
      throws StartException, TrialException, IOException, InterruptedException {
    turn(topic, topic.slices++ < COUNTED_SLICES, topic.trial::latencyRound);
    if ((topic.trial.sent() - topic.written) * topic.cell.recordBytes() > UNWRITTEN_BYTES_MAX) {
      DirtyPages.writeBack(topic.cluster);
      topic.written = topic.trial.sent();
    }
  }

  private void turn(Topic topic, boolean countsBytes, StepWork load)
      throws StartException, TrialException, IOException, InterruptedException {
    Cluster cluster = topic.cluster;
    ByteCount before = countsBytes ? ByteCount.of(cluster, topic.clients) : null;
    load.run();
    // A follower that is still catching up would work during the next turn.
    LoadedCluster.awaitLevel(cluster, topic.clients.topic(), "after load on " + topic.cell.name());
    if (countsBytes) {
      topic.bytes = topic.bytes.plusGrowth(before, ByteCount.of(cluster, topic.clients));
    }
  }

  @Override
  public void beginIdle() throws IOException {
    for (Topic topic : topics) {
      topic.trial.beginIdle();
    }
  }

  @Override
  public void endIdle() throws IOException {
    for (Topic topic : topics) {
      topic.trial.endIdle();
    }
  }

  @Override
  public void endLatency() throws TrialException, IOException, InterruptedException {
    for (Topic topic : topics) {
      // Recorded at once, in case the throughput load fails.
      if (topic.trial.readLatencyBack().records().lost() > 0) {
        finish(topic);
      }
    }
    if (!shape.saturation().isZero()) {
      level();
      throughputCurve = warm(LoadTrial::saturation, "throughput-warm-up.json");
    }
  }

  @Override
  public List<StepWork> bursts() {
    return topics.stream()
        .<StepWork>map(
            topic ->
                () -> {
                  turn(topic, true, topic.trial::throughputRound);
                  DirtyPages.writeBack(topic.cluster);
                })
        .toList();
  }

  @Override
  public void finish() throws StartException, TrialException, IOException, InterruptedException {
    for (Topic topic : topics) {
      finish(topic);
    }
    for (Injected delay : delayed) {
      Clusters.evidence(delay);
      delay.heal();
    }
  }

  private void finish(Topic topic) throws TrialException, IOException, InterruptedException {
    Step place = new Step.CellStep(topic.cell, fork);
    loads.put(
        topic.cell,
        topic.trial.finish(
            context.raw(),
            place,
            "latency",
            name -> context.raw().file(place, name),
            Objects.requireNonNull(latencyCurve),
            throughputCurve,
            topic.bytes.asLoadBytes(topic.cell.recordBytes())));
  }

  @Override
  public void close() {
    held.close();
  }

  /** The cells share their JVMs, so a failure fails them all. */
  @Override
  public void record(FindingsLog found, @Nullable String failure) {
    for (Cell cell : cells) {
      LoadFinding load = loads.get(cell);
      // A later failure must not hide a broken promise.
      boolean isKept = failure == null || (load != null && AuditMarks.hasLoss(load));
      found.add(new CellFinding(cell.name(), fork, isKept ? load : null, null, null, failure));
    }
  }

  /** One cell's topic, and what was measured on it besides the trial's own figures. */
  private static final class Topic {
    private final Cell cell;
    private final Cluster cluster;
    private final LogClient client;
    private final TopicClients clients;
    private final LoadTrial trial;
    private ByteCount bytes = ByteCount.ZERO;
    private int slices;

    /** The appends that were sent before the last write-back. */
    private long written;

    Topic(Cell cell, Cluster cluster, LogClient client, TopicClients clients, LoadTrial trial) {
      this.cell = cell;
      this.client = client;
      this.cluster = cluster;
      this.clients = clients;
      this.trial = trial;
    }
  }
}
