package io.rvi.bench.experiment.latency;

import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.analysis.SharedClusters;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.fault.FaultInjector;
import io.rvi.bench.fault.Injected;
import io.rvi.bench.finding.AuditMarks;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.DirtyPages;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.Wiring;
import io.rvi.bench.link.Delay;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.load.WarmUpLoad;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.trial.CarriedRate;
import io.rvi.bench.trial.ClusterWarmUp;
import io.rvi.bench.trial.Clusters;
import io.rvi.bench.trial.FindingsLog;
import io.rvi.bench.trial.FollowUp;
import io.rvi.bench.trial.LoadTarget;
import io.rvi.bench.trial.LoadTrial;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.MemoryBudget;
import io.rvi.bench.trial.OpenResources;
import io.rvi.bench.trial.ProcessEnd;
import io.rvi.bench.trial.StepWork;
import io.rvi.bench.trial.TopicClients;
import io.rvi.bench.trial.Topics;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.Capability;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A set of fresh JVMs that runs one backend's clusters, with one topic for each cell. One JVM leads
 * all topics, so that the JVMs keep their roles and one warm-up serves every topic. The warm-up
 * starts with priming, which runs a closed loop on the cold JVMs.
 */
final class ClusterTarget implements LoadTarget, FollowUp.WarmJvms {

  /** The length of a warm-up burst, which is enough to refill a full pipeline several times. */
  private static final Duration PRIMING_BURST = Duration.ofMillis(100);

  private final TrialContext context;
  private final Plan plan;
  private final LoadSpec loadSpec;
  private final List<Cell> cells;
  private final int fork;
  private final ClusterSpec spec;
  private final OpenResources held = new OpenResources();
  private final List<CellTopic> topics = new ArrayList<>();
  private final Map<Load, LoadFinding> loads = new HashMap<>();
  private List<NodeId> placement = List.of();
  private @Nullable ClusterWarmUp warmUp;
  private final List<Cluster> clusters = new ArrayList<>();

  /** The actions that withdraw the topics from what an interruption stores. */
  private final List<Runnable> unfinished = new ArrayList<>();

  private final List<Injected> delayed = new ArrayList<>();
  private final Map<LoadLevel, WarmUpCurve> latencyCurves = new EnumMap<>(LoadLevel.class);
  private @Nullable WarmUpCurve throughputCurve;

  private record Load(Cell cell, LoadLevel level) {}

  /** Creates a target. The cell with the most replicas must come first in {@code cells}. */
  ClusterTarget(TrialContext context, Plan plan, List<Cell> cells, int fork) {
    this.context = context;
    this.plan = plan;
    this.loadSpec = plan.loadSpec();
    this.cells = List.copyOf(cells);
    this.fork = fork;
    this.spec = spec(plan, cells.get(0), context.steadySpec(cells.get(0)));
  }

  /**
   * Adapts the cluster spec of the cell with the most replicas to the topology and wiring that the
   * plan's loads need.
   */
  static ClusterSpec spec(Plan plan, Cell widest, ClusterSpec own) {
    ClusterSpec wired =
        own.withWiring(
            Loads.delay(plan.loadSpec(), widest).isPresent() ? Wiring.PROXIED : own.wiring());
    if (new SharedClusters(plan).hasOneServerJvm(widest)) {
      return wired.sharingJvm(widest.replicas());
    }
    return Pairing.isInOneJvm(plan) ? wired.embedded() : wired;
  }

  /** Groups cells by their cluster, on which they differ only in their number of replicas. */
  static List<List<Cell>> byCluster(Plan plan, List<Cell> cells) {
    SharedClusters sharing = new SharedClusters(plan);
    return Groups.by(
        cells,
        cell ->
            List.of(
                cell.flush(), cell.settings(), sharing.needsOwnSize(cell) ? cell.replicas() : 0));
  }

  /**
   * Returns the memory that the cells need. Their clusters share the node JVMs, but each cluster
   * has its own services or embedded nodes.
   */
  static MemoryBudget.Need need(Plan plan, ClusterSpec spec, List<Cell> cells) {
    MemoryBudget.Need one = MemoryBudget.Need.of(spec, cells.get(0));
    List<List<Cell>> classes = byCluster(plan, cells);
    int nodes =
        one.isEmbedded()
            ? classes.stream().mapToInt(own -> own.get(0).replicas()).sum()
            : one.nodes();
    return new MemoryBudget.Need(
        nodes, one.nodeBytes(), classes.size() * one.serviceBytes(), one.isEmbedded());
  }

  private Optional<Delay> delay() {
    return Loads.delay(loadSpec, cells.get(0));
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
  public int recordBytes() {
    return widest().recordBytes();
  }

  @Override
  public MemoryBudget.Need need() {
    return need(plan, spec, cells);
  }

  @Override
  public boolean warmsBesideOthers() {
    return Pairing.hasOnlyMedians(plan);
  }

  @Override
  public void start(int set) throws StartException, TrialException, InterruptedException {
    List<LoadTrial> primed = new ArrayList<>();
    for (List<Cell> together : byCluster(plan, cells)) {
      List<CellTopic> own = startWithTopics(together);
      // If all topics have the same leader, priming only the topic with the most replicas exercises
      // every node in its role. If all nodes share one JVM, the smaller topics run the same code,
      // so priming every topic is a faster way to reach the number of operations that medians need.
      boolean primesWidest =
          !Pairing.hasOnlyMedians(plan)
              && clusters.get(0).backend().capabilities().contains(Capability.REASSIGNMENT);
      own.subList(0, primesWidest ? 1 : own.size()).forEach(topic -> primed.add(topic.trial()));
    }
    if (Pairing.applies(plan)) {
      for (LoadLevel level : LoadLevel.of(plan)) {
        topics.forEach(topic -> topic.trial(level).joinSet(set));
      }
    }
    warmUp =
        new ClusterWarmUp(
            clusters.get(0),
            loadSpec.warmUpLimits(),
            topics.stream().map(topic -> topic.clients().partitions().get(0)).toList());
    if (Pairing.isInOneJvm(plan)) {
      warmUp.inOneJvm();
    }
    if (Pairing.hasOnlyMedians(plan)) {
      warmUp.forMedians();
    }
    warmUp.prepare(
        loadSpecs(primed), WarmUpLoad.inTurn(primed.stream().map(LoadTrial::closedLoop).toList()));
  }

  /**
   * Returns the loads that are mixed into priming, so that the JIT's profiles cover them. They
   * include bursts, because code that was compiled without bursts is discarded at the first burst,
   * and is then recompiled while the bursts use all CPUs. Third-party products normally get no
   * bursts here, because some of them keep their log in the heap.
   */
  private WarmUpLoad loadSpecs(List<LoadTrial> primed) {
    WarmUpLoad paced = WarmUpLoad.inTurn(LoadLevel.of(plan).stream().map(this::paced).toList());
    boolean isOwn = Pairing.isShortened(plan) || new SharedClusters(plan).sharesJvms(widest());
    if (loadSpec.saturation().isZero() || !isOwn) {
      return paced;
    }
    List<WarmUpLoad> loadSpecs = new ArrayList<>(List.of(paced));
    primed.forEach(trial -> loadSpecs.add(trial.saturation().lasting(PRIMING_BURST)));
    return WarmUpLoad.inTurn(loadSpecs);
  }

  /** Starts the cluster of some cells, and returns its topics. */
  private List<CellTopic> startWithTopics(List<Cell> own)
      throws StartException, TrialException, InterruptedException {
    Cluster cluster = startCluster(own.get(0));
    LogClient client = held.add(cluster.connect("load", Map.of()));

    List<CellTopic> created = new ArrayList<>();
    if (isInOneJvm()) {
      placement = List.of();
    }
    Map<String, List<NodeId>> further = new LinkedHashMap<>();
    for (int i = 0; i < own.size(); i++) {
      int replicas = own.get(i).replicas();
      if (placement.isEmpty()) {
        Topics.create(client, topicName(i), Layouts.of(loadSpec).partitions(), replicas);
        placement = Topics.placement(client, topicName(i));
        Topics.spreadLeaders(cluster, client, topicName(i));
      } else {
        further.put(topicName(i), placement.subList(0, replicas));
      }
    }
    Topics.createOn(cluster, client, further);
    for (Cell cell : own) {
      String name = topicName(created.size());
      TopicClients clients = clients(cluster, client, name, cell);
      Map<LoadLevel, LoadTrial> trials = new EnumMap<>(LoadLevel.class);
      for (LoadLevel level : LoadLevel.of(plan)) {
        LoadSpec load = level.loadSpec(plan);
        LoadTrial trial =
            held.add(
                level.isLong(plan)
                    ? LoadTrial.ofLongLoad(cluster, clients, cell, load, context.seed())
                    : new LoadTrial(cluster, clients, cell, load, context.seed()));
        trial.keepSlowest();
        trials.put(level, trial);
      }
      created.add(new CellTopic(cell, cluster, client, clients, trials));
    }
    topics.addAll(created);
    for (CellTopic topic : created) {
      unfinished.add(context.found().whileUnfinished(() -> keepUnfinished(topic)));
    }
    return created;
  }

  private static String topicName(int index) {
    return index == 0 ? LoadTrial.TOPIC : LoadTrial.TOPIC + "-" + index;
  }

  private Cluster startCluster(Cell cell) throws StartException {
    Lab lab = context.lab();
    ClusterSpec own = context.steadySpec(cell);
    ClusterSpec wanted = isInOneJvm() ? spec(plan, cell, own) : spec.withSettings(own.settings());
    Cluster cluster =
        held.add(
            clusters.isEmpty() || spec.topology() == Topology.EMBEDDED
                ? lab.start(wanted)
                : lab.startBeside(clusters.get(0), wanted));
    clusters.add(cluster);
    return cluster;
  }

  /** Whether all nodes run in one JVM, so that the clusters need not match in size or leader. */
  private boolean isInOneJvm() {
    return spec.topology() == Topology.EMBEDDED || spec.topology() == Topology.SHARED;
  }

  /** Returns this target's cell with the most replicas. */
  Cell widest() {
    return cells.get(0);
  }

  /**
   * Returns a warm topic for a cell. A cell that has already been under load reuses its topic and
   * clients, because new ones would deoptimize the compiled code.
   */
  @Override
  public FollowUp.WarmTopic topic(Cell cell)
      throws StartException, TrialException, InterruptedException {
    for (CellTopic topic : topics) {
      if (topic.cell().name().equals(cell.name())) {
        return new FollowUp.WarmTopic(
            topic.cluster(), topic.clients(), Objects.requireNonNull(warmUp));
      }
    }
    Cluster cluster = startCluster(cell);
    LogClient client = held.add(cluster.connect("load", Map.of()));
    Topics.createOn(cluster, client, cell.name(), placement.subList(0, cell.replicas()));
    return new FollowUp.WarmTopic(
        cluster, clients(cluster, client, cell.name(), cell), Objects.requireNonNull(warmUp));
  }

  private TopicClients clients(Cluster cluster, LogClient client, String topic, Cell cell)
      throws StartException {
    return held.add(
        new TopicClients(
            cluster, client, topic, Layouts.of(loadSpec), cell.recordBytes(), context.seed()));
  }

  private WarmUpLoad onAllTopics(Function<LoadTrial, WarmUpLoad> load) {
    return WarmUpLoad.inTurn(topics.stream().map(topic -> load.apply(topic.trial())).toList());
  }

  private WarmUpLoad paced(LoadLevel level) {
    return WarmUpLoad.inTurn(topics.stream().map(topic -> topic.trial(level).openLoop()).toList());
  }

  /**
   * Light loads do not compete for the CPUs, so each can be judged beside the others. With delayed
   * links, settling includes a measurement, which must run alone.
   */
  @Override
  public boolean settlesBesideOthers() {
    return warmsBesideOthers()
        || (delay().isEmpty() && warmUp != null && warmUp.isLight(loadSpec.ratePerSecond()));
  }

  @Override
  public void settle() throws TrialException, IOException, InterruptedException {
    level();
    if (delay().isPresent()) {
      for (CellTopic topic : topics) {
        if (Loads.delay(loadSpec, topic.cell()).isPresent() && !LatencyRun.isOnlyLatency(plan)) {
          topic.trial().measureOwnTime();
        }
      }
      for (List<CellTopic> own : Groups.by(topics, CellTopic::cluster)) {
        delayReplicas(own.get(0));
      }
    }
    warm(LoadLevel.BASE);
  }

  /**
   * Delays the links of the nodes that hold a cluster's widest topic. A flush class can have fewer
   * replicas than its cluster has nodes, and an idle node could not show that it was delayed.
   */
  private void delayReplicas(CellTopic widest) throws TrialException, InterruptedException {
    Optional<Delay> delay = Loads.delay(loadSpec, widest.cell());
    if (delay.isPresent()) {
      List<NodeId> replicas = Topics.placement(widest.client(), widest.clients().topic());
      delayed.add(FaultInjector.delayLinks(widest.cluster(), replicas, delay.get()));
    }
  }

  private void warm(LoadLevel level) throws IOException, InterruptedException {
    WarmUpCurve curve = Objects.requireNonNull(warmUp).apply(paced(level));
    latencyCurves.put(level, store(curve, level.prefix() + "warm-up.json"));
  }

  /**
   * Returns the warm-up curve to put in the findings. If several cells share the curve, the full
   * curve is written to one file, in the directory of the cell with the most replicas. The findings
   * then get only a summary, with one point for each kind of load in the warm-up.
   */
  private WarmUpCurve store(WarmUpCurve curve, String file) throws IOException {
    if (topics.size() == 1) {
      return curve;
    }
    Files.writeString(
        context.raw().file(new Step.CellStep(cells.get(0), fork), file), RunFiles.write(curve));
    return curve.byStage();
  }

  @Override
  public void level() throws TrialException, IOException, InterruptedException {
    for (CellTopic topic : topics) {
      LoadedCluster.awaitLevel(topic.cluster(), topic.clients().topic(), "after the warm-up");
      Topics.spreadLeaders(topic.cluster(), topic.client(), topic.clients().topic());
    }
    writeBack();
  }

  @Override
  public List<StepWork> latencySlices() {
    return slices(LoadLevel.BASE);
  }

  @Override
  public List<StepWork> undecidedSlices(Duration limit) {
    return topics.stream()
        .filter(topic -> topic.trial().isUndecided(limit))
        .<StepWork>map(topic -> () -> topic.slice(LoadLevel.BASE))
        .toList();
  }

  @Override
  public void limit(CarriedRate rate) throws TrialException, IOException, InterruptedException {
    for (CellTopic topic : topics) {
      rate.include(topic::pressureAt);
    }
  }

  private List<StepWork> slices(LoadLevel level) {
    return topics.stream().<StepWork>map(topic -> () -> topic.slice(level)).toList();
  }

  @Override
  public void beginIdle() throws IOException {
    for (CellTopic topic : topics) {
      topic.trial().beginIdle();
    }
  }

  @Override
  public void endIdle() throws IOException {
    for (CellTopic topic : topics) {
      topic.trial().endIdle();
    }
  }

  @Override
  public void settleAtHighRate() throws TrialException, IOException, InterruptedException {
    readBack(LoadLevel.BASE);
    warm(LoadLevel.HIGH);
  }

  @Override
  public List<StepWork> highRateSlices() {
    return slices(LoadLevel.HIGH);
  }

  private void readBack(LoadLevel level) throws TrialException, IOException, InterruptedException {
    for (CellTopic topic : topics) {
      // If records were lost, store the finding immediately, in case a later load fails.
      if (topic.trial(level).readLatencyBack().records().lost() > 0) {
        finish(topic, level);
      }
    }
  }

  @Override
  public void endLatency() throws TrialException, IOException, InterruptedException {
    readBack(Collections.max(LoadLevel.of(plan)));
    if (!loadSpec.saturation().isZero()) {
      level();
      WarmUpLoad bursts = writtenBack(onAllTopics(LoadTrial::saturation));
      ClusterWarmUp own = Objects.requireNonNull(warmUp);
      WarmUpCurve curve = Pairing.isShortened(plan) ? own.applyBriefly(bursts) : own.apply(bursts);
      throughputCurve = store(curve, "throughput-warm-up.json");
    }
  }

  /**
   * Wraps a load so that its data is written back after each warm-up window, as in measured bursts.
   * Otherwise the kernel writes half a minute of data at once, and during that stall the nodes take
   * rare branches that deoptimize their code.
   */
  private WarmUpLoad writtenBack(WarmUpLoad load) {
    return new WarmUpLoad(
        load.name(),
        length -> {
          WarmUpLoad.Sample sample = load.driver().run(length);
          try {
            writeBack();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
          return sample;
        });
  }

  private void writeBack() throws IOException {
    for (Cluster cluster : clusters) {
      DirtyPages.writeBack(cluster);
    }
  }

  @Override
  public List<StepWork> bursts() {
    return topics.stream().<StepWork>map(topic -> topic::burst).toList();
  }

  @Override
  public void finish() throws StartException, TrialException, IOException, InterruptedException {
    for (CellTopic topic : topics) {
      for (LoadLevel level : LoadLevel.of(plan)) {
        finish(topic, level);
      }
    }
    for (Injected delay : delayed) {
      Clusters.evidence(delay);
      delay.heal();
    }
  }

  private void finish(CellTopic topic, LoadLevel level)
      throws TrialException, IOException, InterruptedException {
    Step place = new Step.CellStep(topic.cell(), fork);
    LoadFinding found =
        topic
            .trial(level)
            .finish(
                context.raw(),
                place,
                LatencyAnalysis.file(level),
                name -> context.raw().file(place, LatencyAnalysis.pauseLogs(level) + name),
                Objects.requireNonNull(latencyCurves.get(level)));
    if (level == LoadLevel.BASE) {
      found =
          found.toBuilder()
              .throughputWarmUp(throughputCurve)
              .bytes(topic.bytes().asLoadBytes(topic.cell().recordBytes()))
              .build();
    }
    loads.put(new Load(topic.cell(), level), found);
  }

  /** Stores what a topic's loads have measured so far. Any thread may call this. */
  private CellFinding keepUnfinished(CellTopic topic) throws IOException {
    Map<LoadLevel, LoadFinding> found = new EnumMap<>(LoadLevel.class);
    for (LoadLevel level : LoadLevel.of(plan)) {
      keepUnfinished(topic, level).ifPresent(load -> found.put(level, load));
    }
    return CellFinding.ofLoads(
        topic.cell().name(),
        fork,
        found.get(LoadLevel.BASE),
        found.get(LoadLevel.HIGH),
        "interrupted");
  }

  private Optional<LoadFinding> keepUnfinished(CellTopic topic, LoadLevel level)
      throws IOException {
    Step place = new Step.CellStep(topic.cell(), fork);
    return topic.trial(level).keepUnfinished(context.raw(), place, LatencyAnalysis.file(level));
  }

  /**
   * Stops the clusters. If a long load has failed, its files are written first, because they may
   * hold hours of measurement, and its finding may show lost records.
   */
  @Override
  public void close() throws IOException {
    try {
      for (CellTopic topic : topics) {
        for (LoadLevel level : LoadLevel.of(plan)) {
          Load which = new Load(topic.cell(), level);
          // While the process ends, a shutdown hook writes these files.
          if (level.isLong(plan) && !loads.containsKey(which) && !ProcessEnd.hasBegun()) {
            keepUnfinished(topic, level).ifPresent(load -> loads.put(which, load));
          }
        }
      }
    } finally {
      held.close();
    }
  }

  /**
   * Records the finding of each cell. The cells share their JVMs, so a failure applies to all of
   * them.
   */
  @Override
  public void record(FindingsLog found, @Nullable String failure) {
    // The shutdown hook may not have run yet, and still needs these.
    if (!ProcessEnd.hasBegun()) {
      unfinished.forEach(Runnable::run);
    }
    for (Cell cell : cells) {
      LoadFinding base = kept(new Load(cell, LoadLevel.BASE), failure);
      LoadFinding high = kept(new Load(cell, LoadLevel.HIGH), failure);
      found.add(CellFinding.ofLoads(cell.name(), fork, base, high, failure));
    }
  }

  /**
   * Returns a load's finding, or null if there is none to keep. After a failure, only a finding
   * that shows lost records is kept, because the failure must not hide a violated guarantee.
   */
  private @Nullable LoadFinding kept(Load which, @Nullable String failure) {
    LoadFinding load = loads.get(which);
    return failure == null || (load != null && AuditMarks.hasLoss(load)) ? load : null;
  }
}
