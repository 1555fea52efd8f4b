package io.rvi.bench.experiment.outage;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.bench.fault.Combined;
import io.rvi.bench.fault.FaultContext;
import io.rvi.bench.fault.FaultEvidence;
import io.rvi.bench.fault.FaultInjector;
import io.rvi.bench.fault.FaultKind;
import io.rvi.bench.fault.FaultSpec;
import io.rvi.bench.fault.Injected;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.NoTarget;
import io.rvi.bench.lab.Wiring;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.os.LabException;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.trial.CheckedLoad;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.Recovery;
import io.rvi.bench.trial.RecoveryWatch;
import io.rvi.bench.trial.StopTheory;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs outage trials on one cluster under one open-loop load. Each fault is injected after the
 * cluster has settled, at a seeded random point in the cycle of its failure detectors. Every append
 * is recorded in a history that is checked at the end.
 */
public final class OutageCluster implements AutoCloseable {
  /** The number of ZooKeeper servers or controllers. */
  public static final int COORDINATORS = 3;

  /** The topic under load. */
  public static final String TOPIC = "outage";

  /** The maximum duration of the load. It is an error for the trials to outlast it. */
  public static final Duration LOAD_MAX = Duration.ofMinutes(60);

  /**
   * How long to observe a fault that does not remove the leader, as a multiple of the failure
   * detection time.
   */
  private static final int DETECTIONS_WATCHED = 2;

  /** How long to observe after writes resume, enough to see that latency is back to normal. */
  private static final long AFTER_MS = 450;

  private static final String UNDECIDED = "undecided: " + RecoveryWatch.TOO_SLOW;

  private static final Set<OutageEvent> KILL_ZOOKEEPER =
      Set.of(
          OutageEvent.ZOOKEEPER_SERVER_LOST,
          OutageEvent.ZOOKEEPER_QUORUM_LOST,
          OutageEvent.QUORUM_AND_FOLLOWER_LOST);

  private final LoadedCluster loaded;
  private final Cluster cluster;
  private final Cell cell;
  private final RecoveryWatch recoveries;
  private final FaultContext scene;
  private final Duration detection;
  private final Timers timers;
  private final QuiescenceWait settling;
  private final SplittableRandom phases;

  private OutageCluster(
      LoadedCluster loaded, LogClient client, Cell cell, Duration resumeMax, long seed) {
    this.loaded = loaded;
    this.cluster = loaded.cluster();
    this.cell = cell;
    this.recoveries = new RecoveryWatch(cluster, TOPIC, resumeMax);
    this.detection = CellSettings.failureDetection(cell);
    this.scene = loaded.scene(seed);
    this.timers = Timers.of(cell);
    long quietNs = Math.max(timers.quiet().toNanos(), OutageTiming.BASE_NS);
    this.settling = new QuiescenceWait(loaded, client, Duration.ofNanos(quietNs));
    this.phases = new SplittableRandom(seed).split();
  }

  /**
   * Starts a cluster and its load. If the load cannot be started, the cluster is closed.
   *
   * @param tuning a function that adjusts the cluster's specification, apart from its settings
   * @param ratePerSecond the append rate, which sets the resolution of outage times
   * @param resumeMax see {@link RecoveryWatch}
   * @throws StartException if the cluster does not start
   * @throws TrialException if the topic cannot be created
   * @throws IOException if the history cannot be written
   */
  public static OutageCluster start(
      Lab lab,
      Cell cell,
      UnaryOperator<ClusterSpec> tuning,
      double ratePerSecond,
      Duration resumeMax,
      Path historyFile,
      long seed)
      throws StartException, TrialException, IOException, InterruptedException {
    return load(lab.start(spec(cell, tuning)), cell, ratePerSecond, resumeMax, historyFile, seed);
  }

  /** Like {@link #start}, but takes ownership of a cluster that is already running. */
  public static OutageCluster load(
      Cluster cluster,
      Cell cell,
      double ratePerSecond,
      Duration resumeMax,
      Path historyFile,
      long seed)
      throws StartException, TrialException, IOException, InterruptedException {
    try {
      CheckedLoad.Schedule load = new CheckedLoad.Schedule(ratePerSecond, LOAD_MAX);
      LogClient client = cluster.connect("load", Map.of());
      return new OutageCluster(
          new LoadedCluster(cluster, client, cell, TOPIC, load, historyFile),
          client,
          cell,
          resumeMax,
          seed);
    } catch (StartException | TrialException | IOException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  static ClusterSpec spec(Cell cell, UnaryOperator<ClusterSpec> tuning) {
    ClusterSpec spec =
        tuning.apply(CellCluster.spec(cell)).startingOften().withWiring(Wiring.PROXIED);
    // Use three servers, so that losing one leaves a quorum. A backend that runs its own
    // controllers needs three controllers even if an external ZooKeeper is configured.
    return spec.services().external().isEmpty() || cell.has(Cell.Trait.CONTROLLERS)
        ? spec.withServices(spec.services().withServers(COORDINATORS))
        : spec;
  }

  /**
   * Injects one event, measures the outage and heals the fault.
   *
   * @return the result, which is void if the fault could not be injected or had no effect
   * @throws TrialException if the cluster does not settle or catch up, or writes have not resumed
   *     since the previous fault was healed, so that further trials would be meaningless
   * @throws StartException if a server does not restart
   */
  public OutageFinding.Trial trial(OutageEvent event)
      throws TrialException, StartException, InterruptedException {
    return trial(event, reason -> false);
  }

  /**
   * Like {@link #trial(OutageEvent)}, but may try again if the event finds no node to aim at.
   *
   * @param replaces receives the reason for such an attempt, and returns whether to try again
   */
  public OutageFinding.Trial trial(OutageEvent event, Predicate<String> replaces)
      throws TrialException, StartException, InterruptedException {
    while (true) {
      Optional<OutageFinding.Trial> trial = attempt(event, replaces);
      if (trial.isPresent()) {
        return trial.get();
      }
    }
  }

  /** Returns empty if the attempt is to be replaced. */
  private Optional<OutageFinding.Trial> attempt(OutageEvent event, Predicate<String> replaces)
      throws TrialException, StartException, InterruptedException {
    QuiescenceWait.Settled settled = settling.await("before " + event.label());
    Timers.Timer timer = timers.governing(event, settled.state().leaderControls());
    OutageFinding.Setup setup =
        new OutageFinding.Setup(settled.restarts(), awaitPhase(), timer.name(), timer.meanMs());
    if (event != OutageEvent.NONE) {
      loaded.faultBegins();
    }
    if (event == OutageEvent.ROLLING_RESTART) {
      return Optional.of(rollingRestart(settled.state().leader(), setup));
    }
    return single(event, settled.state(), setup, replaces);
  }

  /**
   * Waits for a seeded random time, and returns that time in nanoseconds. Recovery restarts the
   * timers of the failure detectors, so after a fixed wait every fault would occur at the same
   * point of their cycle.
   */
  public long awaitPhase() throws InterruptedException {
    long phaseNs = phases.nextLong(timers.cycle().toNanos());
    TimeUnit.NANOSECONDS.sleep(phaseNs);
    return phaseNs;
  }

  /** The cluster and its load, for injecting faults that are not outage events. */
  public LoadedCluster loaded() {
    return loaded;
  }

  private Optional<OutageFinding.Trial> single(
      OutageEvent event,
      QuiescenceWait.State before,
      OutageFinding.Setup setup,
      Predicate<String> replaces)
      throws TrialException, StartException, InterruptedException {
    OpenLoop loop = loaded.loop();
    try (Watched watched = watch(event, before.epoch())) {
      long injectedNs = loop.elapsedNs();
      Injected injected;
      try {
        injected = inject(event, scene);
      } catch (LabException e) {
        String why = "could not be done: " + Fleet.redact(String.valueOf(e.getMessage()));
        return NoTarget.explains(e) && replaces.test(why)
            ? Optional.empty()
            : Optional.of(failed(event, injectedNs, setup, why));
      }
      long effectiveNs = loop.elapsedNs();
      // If the event does not remove the leader, the stall might begin only when the failure is
      // detected, well after the injection.
      long noticedNs =
          effectiveNs + (event.takesTheLeader() ? 0 : DETECTIONS_WATCHED * detection.toNanos());
      Recovery recovery = awaitWrites(event, before.leader(), noticedNs);
      if (recovery == Recovery.RESUMED) {
        Thread.sleep(AFTER_MS);
      }
      FaultEvidence proof = injected.landed();
      long healedNs = loop.elapsedNs();
      if (recovery == Recovery.RESUMED) {
        // The observation ends within a gap. Only an acknowledgement under the fault shows that
        // this gap is not a stop.
        recovery = awaitWrites(event, before.leader(), healedNs);
        healedNs = recovery == Recovery.RESUMED ? healedNs : loop.elapsedNs();
      }
      injected.heal();
      if (KILL_ZOOKEEPER.contains(event)) {
        cluster.zooKeeper().orElseThrow().awaitServers();
      }
      loaded.awaitLevel("after " + event.label());
      OutageFinding.Times times =
          watched.times(injectedNs, effectiveNs, healedNs, loop.elapsedNs());
      if (recovery == Recovery.UNDECIDED) {
        return Optional.of(failed(event, injectedNs, setup, UNDECIDED));
      }
      boolean victimControlled = event.takesTheLeader() && before.leaderControls();
      OutageFinding.Gap gap =
          OutageTiming.of(loop.operations(), times, recovery == Recovery.RESUMED);
      return Optional.of(
          finding(event, injected.what(), proof, victimControlled, times, gap, setup));
    }
  }

  private Recovery awaitWrites(OutageEvent event, NodeId leader, long sinceNs)
      throws TrialException, InterruptedException {
    Recovery recovery =
        recoveries.await(
            () -> loaded.loop().committedSince(sinceNs),
            StopTheory.predicted(ExpectedStops.after(event, cell)),
            event.takesTheLeader() ? Set.of(leader) : Set.of());
    loaded.requireRunning();
    return recovery;
  }

  private OutageFinding.Trial failed(
      OutageEvent event, long injectedNs, OutageFinding.Setup setup, String reason) {
    long nowNs = loaded.loop().elapsedNs();
    return new OutageFinding.Trial(
        event,
        event.label(),
        "",
        reason,
        false,
        OutageFinding.Times.unwatched(injectedNs, nowNs, nowNs, nowNs),
        null,
        setup);
  }

  private static OutageFinding.Trial finding(
      OutageEvent event,
      String what,
      FaultEvidence proof,
      boolean victimControlled,
      OutageFinding.Times times,
      OutageFinding.@Nullable Gap measured,
      OutageFinding.Setup setup) {
    OutageFinding.Gap gap = proof.landed() ? measured : null;
    String reason =
        !proof.landed()
            ? "did not land"
            : gap == null ? "no append was acknowledged before it" : null;
    return new OutageFinding.Trial(
        event, what, proof.evidence(), reason, victimControlled, times, gap, setup);
  }

  private OutageFinding.Trial rollingRestart(NodeId leader, OutageFinding.Setup setup)
      throws TrialException, StartException, InterruptedException {
    OpenLoop loop = loaded.loop();
    long injectedNs = loop.elapsedNs();
    List<String> evidence = new ArrayList<>();
    boolean landed = true;
    for (NodeId node : cluster.nodes()) {
      Injected stopped = FaultInjector.stop(cluster, node);
      FaultEvidence proof = stopped.landed();
      landed &= proof.landed();
      evidence.add(proof.evidence());
      stopped.heal();
      loaded.awaitLevel("in a rolling restart, after " + node);
    }
    long levelNs = loop.elapsedNs();
    Thread.sleep(AFTER_MS);
    long endNs = loop.elapsedNs();
    Recovery recovery = awaitWrites(OutageEvent.ROLLING_RESTART, leader, endNs);
    if (recovery == Recovery.UNDECIDED) {
      return failed(OutageEvent.ROLLING_RESTART, injectedNs, setup, UNDECIDED);
    }
    boolean hasResumed = recovery == Recovery.RESUMED;
    long untilNs = hasResumed ? endNs : loop.elapsedNs();
    OutageFinding.Times times =
        OutageFinding.Times.unwatched(injectedNs, levelNs, untilNs, untilNs);
    FaultEvidence proof = new FaultEvidence(landed, String.join("; ", evidence));
    return finding(
        OutageEvent.ROLLING_RESTART,
        "rolling-restart " + cluster.nodes(),
        proof,
        false,
        times,
        OutageTiming.of(loop.operations(), times, hasResumed),
        setup);
  }

  private Watched watch(OutageEvent event, long epoch) {
    // Do not watch for a new leader if the old one is paused. Polling a paused node blocks until a
    // timeout, and writes resume long before that.
    boolean isSeen = event.takesTheLeader() && event != OutageEvent.LEADER_PAUSED;
    if (!isSeen || cell.replicas() < 2) {
      return new Watched(null);
    }
    return new Watched(new LeaderWatch(cluster, TOPIC, epoch, loaded.loop()::elapsedNs));
  }

  /**
   * Stops the load, reads the log back and checks the history.
   *
   * @return the verdict and the load
   * @throws StartException if the reader cannot connect
   * @throws IOException if the history cannot be written or read
   */
  public LoadedCluster.Ended end() throws StartException, IOException, InterruptedException {
    return loaded.end();
  }

  /**
   * Stops the load and the cluster.
   *
   * @throws IOException if the history could not be written completely
   */
  @Override
  public void close() throws IOException {
    try (cluster) {
      loaded.close();
    }
  }

  /** An optional watch for a new leader. */
  private record Watched(@Nullable LeaderWatch watch) implements AutoCloseable {
    OutageFinding.Times times(long injectedNs, long effectiveNs, long healedNs, long levelNs) {
      return watch == null
          ? OutageFinding.Times.unwatched(injectedNs, effectiveNs, healedNs, levelNs)
          : new OutageFinding.Times(
              injectedNs,
              effectiveNs,
              healedNs,
              levelNs,
              watch.epochSeenNs(),
              watch.leaderSeenNs(),
              watch.lookEveryMaxNs());
    }

    @Override
    public void close() {
      if (watch != null) {
        watch.close();
      }
    }
  }

  /**
   * Injects an event.
   *
   * @throws LabException if the cluster's current state does not allow it
   */
  private static Injected inject(OutageEvent event, FaultContext scene) {
    return switch (event) {
      case NONE -> fault(scene, "none", Map.of());
      case LEADER_KILL -> fault(scene, "kill", Map.of("aim", "leader"));
      case FOLLOWER_KILL -> fault(scene, "kill", Map.of("aim", "follower"));
      case CONTROLLER_KILL -> fault(scene, "kill", Map.of("aim", "controller"));
      case LEADER_ISOLATED -> fault(scene, "isolate", Map.of("aim", "leader"));
      case LEADER_CUT_OFF -> cutOff(scene);
      case LEADER_PAUSED -> fault(scene, "pause", Map.of("aim", "leader"));
      case ZOOKEEPER_SERVER_LOST -> fault(scene, "zookeeper-loss", Map.of());
      case ZOOKEEPER_QUORUM_LOST -> fault(scene, "zookeeper-quorum-loss", Map.of());
      case QUORUM_AND_FOLLOWER_LOST -> withoutQuorum(scene);
      case LEADER_STOP -> fault(scene, "stop", Map.of("aim", "leader"));
      case ROLLING_RESTART ->
          throw new IllegalStateException("a rolling restart is several stops, not one fault");
    };
  }

  private static Injected fault(FaultContext scene, String kind, Map<String, String> parameters) {
    return FaultKind.fault(new FaultSpec(kind, parameters)).inject(scene);
  }

  private static Injected withoutQuorum(FaultContext scene) {
    Injected quorum = fault(scene, "zookeeper-quorum-loss", Map.of());
    try {
      return new Combined(quorum, fault(scene, "kill", Map.of("aim", "follower")));
    } catch (LabException e) {
      try {
        quorum.heal();
      } catch (StartException unhealed) {
        e.addSuppressed(unhealed);
      }
      // The loss of the quorum has landed, so this must not pass for a fault without a target.
      throw new LabException(String.valueOf(e.getMessage()), e);
    }
  }

  private static Injected cutOff(FaultContext scene) {
    Cluster cluster = scene.cluster();
    return FaultInjector.cutFromServers(
        cluster,
        cluster
            .leader(scene.topic(), scene.partition())
            .orElseThrow(() -> NoTarget.exception("no leader to cut off")));
  }
}
