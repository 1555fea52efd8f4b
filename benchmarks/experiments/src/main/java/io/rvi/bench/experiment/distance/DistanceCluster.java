package io.rvi.bench.experiment.distance;

import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.fault.FaultContext;
import io.rvi.bench.fault.FaultInjector;
import io.rvi.bench.fault.FaultKind;
import io.rvi.bench.fault.FaultSpec;
import io.rvi.bench.fault.Injected;
import io.rvi.bench.finding.AuditMarks;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.DirtyPages;
import io.rvi.bench.lab.Wiring;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.load.WarmUpLoad;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.trial.ClusterWarmUp;
import io.rvi.bench.trial.Clusters;
import io.rvi.bench.trial.FindingsLog;
import io.rvi.bench.trial.LoadTarget;
import io.rvi.bench.trial.LoadTrial;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.MatchedWindows;
import io.rvi.bench.trial.MemoryBudget;
import io.rvi.bench.trial.OpenResources;
import io.rvi.bench.trial.StepWork;
import io.rvi.bench.trial.TopicClients;
import io.rvi.bench.trial.Topics;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One fresh cluster with one topic per distance (a round-trip time that is added between nodes).
 * All topics have the same leader. They take turns under load for short periods, called slices.
 * During a topic's slice, the links are delayed by that topic's distance.
 */
final class DistanceCluster implements LoadTarget {
  private final TrialContext context;
  private final Contender contender;
  private final List<Flush> flushes;
  private final Random followers;
  private final Map<Distance, LoadSpec> loadSpecs;
  private final OpenResources held = new OpenResources();
  private final List<Topic> topics = new ArrayList<>();
  private final List<DistanceFinding.Load> loads = new ArrayList<>();
  private @Nullable Started started;
  private @Nullable WarmUpCurve curve;

  private record Started(Cluster cluster, LogClient client, ClusterWarmUp warmUp) {}

  private record Topic(Distance distance, TopicClients clients, LoadTrial trial) {}

  /**
   * Prepares the cluster without starting it.
   *
   * @param loadSpecs the load at each distance; the warm-up uses the first
   * @param flushes the flush classes of all clusters of the trial
   */
  DistanceCluster(
      TrialContext context,
      Contender contender,
      Map<Distance, LoadSpec> loadSpecs,
      List<Flush> flushes) {
    this.context = context;
    this.contender = contender;
    this.loadSpecs = loadSpecs;
    this.flushes = flushes;
    this.followers = new Random(context.seed());
  }

  /** Adapts a cell's cluster specification to this experiment, which needs proxied links. */
  static ClusterSpec spec(ClusterSpec own) {
    return own.withWiring(Wiring.PROXIED);
  }

  private Started started() {
    return Objects.requireNonNull(started);
  }

  @Override
  public String name() {
    return WindowedDesign.of(contender.cell(), contender.windows()).name();
  }

  @Override
  public Flush flush() {
    return contender.cell().flush();
  }

  @Override
  public int replicas() {
    return contender.cell().replicas();
  }

  @Override
  public int recordBytes() {
    return contender.cell().recordBytes();
  }

  @Override
  public MemoryBudget.Need need() {
    return MemoryBudget.Need.of(spec(context.spec(contender.cell())), contender.cell());
  }

  @Override
  public void start(int set) throws StartException, TrialException, InterruptedException {
    Cell cell = contender.cell();

    Cluster cluster = held.add(context.lab().start(spec(context.steadySpec(cell))));
    LogClient client = held.add(cluster.connect("load", Map.of()));
    for (Map.Entry<Distance, LoadSpec> one : loadSpecs.entrySet()) {
      String name = LoadTrial.TOPIC + "-" + topics.size();
      if (topics.isEmpty()) {
        Topics.create(client, name, cell.replicas());
      } else {
        Topics.createBeside(
            cluster, client, name, cell.replicas(), topics.get(0).clients().topic());
      }
      TopicClients clients =
          held.add(
              new TopicClients(
                  cluster,
                  client,
                  name,
                  Workload.Layout.SINGLE,
                  cell.recordBytes(),
                  context.seed()));
      LoadTrial trial =
          held.add(new LoadTrial(cluster, clients, cell, one.getValue(), context.seed()));
      trial.joinSet(set);
      trial.keepSlowest();
      topics.add(new Topic(one.getKey(), clients, trial));
    }
    ClusterWarmUp warmUp =
        new ClusterWarmUp(
            cluster,
            loadSpecs.values().iterator().next().warmUpLimits(),
            topics.stream().map(topic -> topic.clients().partitions().get(0)).toList());
    started = new Started(cluster, client, warmUp);
    warmUp.prepare(onAllTopics(LoadTrial::openLoop), onAllTopics(LoadTrial::closedLoop));
  }

  private WarmUpLoad onAllTopics(Function<LoadTrial, WarmUpLoad> load) {
    return WarmUpLoad.inTurn(topics.stream().map(topic -> load.apply(topic.trial())).toList());
  }

  /**
   * Warms up at the shortest distance, because a longer delay would make it harder to see whether
   * the latency is still falling.
   */
  @Override
  public void settle() throws StartException, TrialException, IOException, InterruptedException {
    level();
    Injected delayed = delayLinks(topics.get(0));
    curve = started().warmUp().apply(onAllTopics(LoadTrial::openLoop));
    delayed.heal();
  }

  @Override
  public void level() throws TrialException, IOException, InterruptedException {
    for (Topic topic : topics) {
      LoadedCluster.awaitLevel(started().cluster(), topic.clients().topic(), "after the warm-up");
      Topics.spreadLeaders(started().cluster(), started().client(), topic.clients().topic());
    }
    DirtyPages.writeBack(started().cluster());
  }

  @Override
  public List<StepWork> latencySlices() {
    return topics.stream().<StepWork>map(topic -> () -> slice(topic)).toList();
  }

  private void slice(Topic topic)
      throws StartException, TrialException, IOException, InterruptedException {
    Injected delayed = delayLinks(topic);
    topic.trial().latencyRound();
    // A refused load reports no latency, and may have sent nothing that could show the delay.
    if (!topic.trial().isRefused()) {
      Clusters.evidence(delayed);
    }
    delayed.heal();
    // Wait for the followers, so that they do not spend CPU time on catching up during the next
    // slice.
    LoadedCluster.awaitLevel(started().cluster(), topic.clients().topic(), "after a slice");
  }

  /**
   * Delays the links for one slice. If only one follower is delayed, it is chosen at random for
   * each slice from that topic's followers.
   */
  private Injected delayLinks(Topic topic) {
    Distance distance = topic.distance();
    Cluster cluster = started().cluster();
    return distance.delaysAll()
        ? FaultInjector.delayLinks(cluster, distance.delay())
        : FaultKind.fault(
                new FaultSpec(
                    "slow-link", Map.of("aim", "follower", "delay", distance.linkDelay())))
            .inject(new FaultContext(cluster, topic.clients().topic(), 0, followers));
  }

  @Override
  public void finish() throws TrialException, IOException, InterruptedException {
    Plan.Extra place = contender.place();
    for (Topic topic : topics) {
      String file = topic.distance().file(contender.windows());
      LoadFinding found =
          topic
              .trial()
              .finish(
                  context.raw(),
                  new Step.CellStep(place.cell(), place.fork()),
                  file,
                  name -> context.file(place, file + "." + name),
                  Objects.requireNonNull(curve));
      loads.add(new DistanceFinding.Load(topic.distance(), found));
    }
  }

  @Override
  public void close() {
    held.close();
  }

  @Override
  public void record(FindingsLog found, @Nullable String failure) {
    // After a failure, keep only the loads that lost records, so that the failure does not hide a
    // violated guarantee.
    loads.removeIf(load -> failure != null && !AuditMarks.hasLoss(load.found()));
    Plan.Extra place = contender.place();
    Map<String, String> matched =
        contender.windows() == Windows.MATCHED
            ? MatchedWindows.settingsOf(contender.cell())
            : Map.of();
    DistanceFinding finding =
        new DistanceFinding(place.cell().name(), place.fork(), loads, failure, flushes, matched);
    try {
      // Full indentation would more than double the largest files of the bundle.
      Files.writeString(
          context.file(place, DistanceFinding.file(contender.windows())),
          RunFiles.writeCompact(finding));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns this cluster's part of the progress line. */
  String progress(@Nullable String failure) {
    return name()
        + (failure != null
            ? " FAILED: " + failure
            : loads.stream()
                .map(DistanceFinding.Load::found)
                .map(load -> load.p50().text() + Mark.suffix(load.marks(load.p50())))
                .collect(Collectors.joining(", ", " p50 ", "")));
  }
}
