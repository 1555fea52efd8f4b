package io.rvi.bench.experiment.slow;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.fault.FaultContext;
import io.rvi.bench.fault.FaultEvidence;
import io.rvi.bench.fault.FaultInjector;
import io.rvi.bench.fault.FaultKind;
import io.rvi.bench.fault.FaultSpec;
import io.rvi.bench.fault.Injected;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.history.Payloads;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.NoTarget;
import io.rvi.bench.lab.Wiring;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.Operation;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.load.WarmUpLoad;
import io.rvi.bench.os.LabException;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.plan.SlowLevels;
import io.rvi.bench.plan.SlowPlan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.trial.CheckedLoad;
import io.rvi.bench.trial.ClusterWarmUp;
import io.rvi.bench.trial.LoadTrial;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.MemoryBudget;
import io.rvi.bench.trial.OpenResources;
import io.rvi.bench.trial.PairedGroup;
import io.rvi.bench.trial.PartitionPoller;
import io.rvi.bench.trial.Replacements;
import io.rvi.bench.trial.Topics;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Runs one slow-follower step: starts a fresh cluster, applies each level (a link delay, repeated
 * pauses or a cut link) in order, checks the history and writes the raw files.
 */
public final class SlowRun implements PairedGroup.Member {
  private static final String TOPIC = "slow";

  /**
   * The interval between polls. The ISR and the leader change only as fast as failures are
   * detected, and faster polling would add load.
   */
  private static final long BETWEEN_LOOKS_MS = 50;

  private final TrialContext context;
  private final Step.SlowStep step;
  private final Step place;
  private final SlowPlan plan;
  private final WarmUpLimits limits;
  private final Duration detection;
  private final List<Made> made = new ArrayList<>();
  private List<SlowFinding.Level> levels = List.of();
  private @Nullable AckAudit audit;
  private @Nullable OutcomeCounts counts;
  private @Nullable WarmUpCurve curve;
  private final OpenResources held = new OpenResources();
  private @Nullable Primed primed;
  private @Nullable LoadedCluster loaded;
  private @Nullable FaultContext scene;

  private record Primed(
      Cluster cluster, LogClient client, ClusterWarmUp warmUp, WarmUpLoad paced) {}

  /** Prepares the step. */
  public SlowRun(TrialContext context, Step.SlowStep step, SlowPlan plan, WarmUpLimits limits) {
    this(context, step, step, plan, limits);
  }

  /** Prepares a step whose raw files go to the directory of {@code place}. */
  SlowRun(
      TrialContext context, Step.SlowStep step, Step place, SlowPlan plan, WarmUpLimits limits) {
    this.place = place;
    this.context = context;
    this.step = step;
    this.plan = plan;
    this.limits = limits;
    this.detection = CellSettings.failureDetection(step.cell());
  }

  /** A slowdown that has been applied. Its latencies are computed after the load has ended. */
  private record Made(
      SlowLevel level,
      String what,
      FaultEvidence proof,
      boolean lackedTarget,
      SlowFinding.Times times,
      SlowFinding.Roles rolesBefore,
      SlowFinding.Roles rolesDuring) {
    SlowFinding.Level with(OperationLog operations, long detectionNs) {
      long settledNs = Math.min(times.effectiveNs() + detectionNs, times.healedNs());
      return new SlowFinding.Level(
          level,
          what,
          proof.evidence(),
          proof.landed() ? null : "did not land",
          times,
          rolesBefore,
          rolesDuring,
          SlowTiming.window(operations, times.fromNs(), times.injectedNs()),
          SlowTiming.window(operations, times.effectiveNs(), times.healedNs()),
          SlowTiming.window(operations, settledNs, times.healedNs()));
    }
  }

  /**
   * Runs several steps on clusters that are up at the same time. Each slowdown is applied to one
   * cluster after another while the others are idle, so that all clusters see similar host
   * conditions.
   */
  public static List<SlowFinding> run(List<SlowRun> runs, MemoryBudget memory, Random order)
      throws InterruptedException {
    List<SlowLevel> levels =
        runs.stream().flatMap(run -> run.step.levels().stream()).distinct().toList();
    Map<SlowRun, String> failures =
        PairedGroup.runInTurn(
            memory.split(
                runs,
                run -> MemoryBudget.Need.of(run.spec(), run.step.cell()),
                List.of(run -> run.step.cell().recordBytes(), run -> run.step.cell().replicas())),
            order,
            number ->
                together -> {
                  together.each(run -> run.prime(new SlowSet(number)));
                  together.each(SlowRun::startLoad);
                  for (SlowLevel level : levels) {
                    together.shuffled(run -> run.takeTurn(level));
                  }
                });
    return runs.stream().map(run -> run.finding(failures.get(run))).toList();
  }

  private SlowFinding finding(@Nullable String failure) {
    return new SlowFinding(
        step.cell().name(),
        step.fork(),
        context.seed(),
        detection.toMillis(),
        levels,
        audit,
        counts,
        failure,
        curve);
  }

  private ClusterSpec spec() {
    return context.steadySpec(step.cell()).withWiring(Wiring.PROXIED);
  }

  /**
   * Warms up on a separate topic, because the history must contain every record of the measured
   * topic.
   */
  private void prime(SlowSet set)
      throws StartException, TrialException, IOException, InterruptedException {
    Files.writeString(context.raw().file(place, SlowSet.FILE), RunFiles.write(set));
    Cluster cluster = held.add(context.lab().start(spec()));
    Cell cell = step.cell();
    // Use one client for both the warm-up and the measured load, because a new connection would
    // deoptimize the nodes' network code.
    LogClient client = cluster.connect("load", Map.of());
    Topics.create(client, TOPIC, cell.replicas());
    Topics.createBeside(cluster, client, LoadTrial.TOPIC, cell.replicas(), TOPIC);
    ReplicatedLog log = client.open(LoadTrial.TOPIC, 0);
    Payloads payloads = new Payloads(cell.recordBytes(), context.seed());
    Operation append = index -> log.append(payloads.stamped(index));
    Duration deadline = CellSettings.deadline(cell);
    WarmUpLoad paced =
        WarmUpLoad.openLoop(append, new Arrivals.Constant(plan.ratePerSecond()), deadline);
    ClusterWarmUp warmUp = new ClusterWarmUp(cluster, limits, List.of(log));
    warmUp.prepare(paced, WarmUpLoad.closedLoop(append, deadline));
    primed = new Primed(cluster, client, warmUp, paced);
  }

  private void startLoad() throws TrialException, IOException, InterruptedException {
    Primed own = Objects.requireNonNull(primed);
    curve = own.warmUp().apply(own.paced());
    Duration length = limits.min().plus(lengthMax(step.levels()));
    LoadedCluster running =
        held.add(
            new LoadedCluster(
                own.cluster(),
                own.client(),
                step.cell(),
                TOPIC,
                new CheckedLoad.Schedule(plan.ratePerSecond(), length),
                context.raw().file(place, "slow.history")));
    loaded = running;
    scene = running.scene(context.seed());
    Thread.sleep(limits.min().toMillis());
    running.hold();
  }

  private void takeTurn(SlowLevel level)
      throws TrialException, StartException, InterruptedException {
    if (step.levels().contains(level)) {
      LoadedCluster running = Objects.requireNonNull(loaded);
      running.release();
      Replacements replacements =
          new Replacements(context, place, SlowAnalysis.NAME, step.cell(), level.label());
      Made attempt;
      do {
        attempt = make(level, running, Objects.requireNonNull(scene));
      } while (attempt.lackedTarget() && replacements.replace(attempt.proof().evidence()));
      made.add(attempt);
      running.hold();
    }
  }

  /** Evaluates the slowdowns that were applied, even after a failure, and closes the cluster. */
  @Override
  public void close() throws StartException, IOException, InterruptedException {
    try {
      if (loaded != null) {
        conclude(loaded.end());
      }
    } finally {
      held.close();
    }
  }

  private Made make(SlowLevel level, LoadedCluster loaded, FaultContext scene)
      throws TrialException, StartException, InterruptedException {
    loaded.awaitLevel("before " + level.label());
    OpenLoop loop = loaded.loop();
    // Wait until a new append is acknowledged. Acknowledgements arrive in order, so no backlog from
    // the previous slowdown remains after that.
    LoadedCluster.awaitAck(
        loop, loop.elapsedNs(), "no append was acknowledged before " + level.label());
    RoleCount roles = new RoleCount();
    try (PartitionPoller looks =
        PartitionPoller.start(
            loaded.cluster(),
            TOPIC,
            BETWEEN_LOOKS_MS,
            loop::elapsedNs,
            (partition, nowNs) -> {
              roles.look(partition);
              return true;
            })) {
      long fromNs = loop.elapsedNs();
      Thread.sleep(SlowLevels.before(plan).toMillis());
      LoadedCluster.awaitAck(loop, fromNs, "no append was acknowledged before " + level.label());
      SlowFinding.Roles before = roles.take(looks.lookEveryMaxNs());
      long injectedNs = loop.elapsedNs();
      loaded.faultBegins();
      Done done = hold(level, loaded, scene, injectedNs);
      SlowFinding.Roles during = roles.take(looks.lookEveryMaxNs());
      loaded.awaitLevel("after " + level.label());
      SlowFinding.Times times =
          new SlowFinding.Times(
              fromNs, injectedNs, done.effectiveNs(), done.healedNs(), loop.elapsedNs());
      return new Made(level, done.what(), done.proof(), done.lackedTarget(), times, before, during);
    }
  }

  /** The description, evidence and times of an injected fault. */
  private record Done(
      String what, FaultEvidence proof, boolean lackedTarget, long effectiveNs, long healedNs) {}

  private Done hold(SlowLevel level, LoadedCluster loaded, FaultContext scene, long injectedNs)
      throws StartException, InterruptedException {
    OpenLoop loop = loaded.loop();
    long untilNs = injectedNs + SlowLevels.length(plan, level).toNanos();
    try {
      if (level.kind() == SlowLevel.Kind.PAUSES) {
        return pauseAgainAndAgain(level, loaded, scene, untilNs);
      }
      Injected injected = inject(level, scene);
      long effectiveNs = loop.elapsedNs();
      sleepUntil(loop, untilNs);
      FaultEvidence proof = injected.landed();
      long healedNs = loop.elapsedNs();
      injected.heal();
      return new Done(injected.what(), proof, false, effectiveNs, healedNs);
    } catch (LabException e) {
      long nowNs = loop.elapsedNs();
      FaultEvidence none = new FaultEvidence(false, "could not be done: " + e.getMessage());
      return new Done(level.label(), none, NoTarget.explains(e), nowNs, nowNs);
    }
  }

  /** Pauses the same followers repeatedly until the slowdown ends. */
  private static Done pauseAgainAndAgain(
      SlowLevel level, LoadedCluster loaded, FaultContext scene, long untilNs)
      throws StartException, InterruptedException {
    OpenLoop loop = loaded.loop();
    List<NodeId> victims = pickFollowers(level.followers(), scene);
    long beganNs = loop.elapsedNs();
    int pauses = 0;
    boolean landed = true;
    do {
      Injected pause = FaultInjector.pause(loaded.cluster(), victims);
      Thread.sleep(level.millis());
      landed &= pause.landed().landed();
      pause.heal();
      pauses++;
      sleepUntil(loop, Math.min(untilNs, beganNs + pauses * SlowLevels.PAUSE_EVERY_NS));
    } while (loop.elapsedNs() < untilNs);
    FaultEvidence proof =
        new FaultEvidence(
            landed, pauses + " times in the stopped state" + (landed ? "" : ", or not"));
    return new Done("pauses " + victims, proof, false, beganNs, loop.elapsedNs());
  }

  private static void sleepUntil(OpenLoop loop, long untilNs) throws InterruptedException {
    long leftMs = (untilNs - loop.elapsedNs()) / 1_000_000;
    if (leftMs > 0) {
      Thread.sleep(leftMs);
    }
  }

  private void conclude(LoadedCluster.Ended ended) throws IOException {
    audit = ended.audit();
    counts = ended.load().counts();
    levels =
        made.stream()
            .map(level -> level.with(ended.load().operations(), detection.toNanos()))
            .toList();
    List<Long> eventsNs = made.stream().map(level -> level.times().injectedNs()).toList();
    ended.files().write(context.raw(), place, "slow", eventsNs);
  }

  /**
   * Injects a link delay or a link cut, which lasts until it is healed. Pauses are not supported
   * here.
   *
   * @throws LabException if the cluster's current state does not allow it
   */
  private static Injected inject(SlowLevel level, FaultContext scene) {
    int followers = level.followers();
    String aim = followers == 1 ? "follower" : "follower(" + followers + ")";
    FaultSpec spec =
        switch (level.kind()) {
          case DELAY ->
              new FaultSpec("slow-link", Map.of("aim", aim, "delay", level.millis() + "ms"));
          case LINK_CUT -> new FaultSpec("cut", Map.of("aim", "leader", "to", aim));
          case PAUSES -> throw new IllegalStateException("pauses are several faults, not one");
        };
    return FaultKind.fault(spec).inject(scene);
  }

  /**
   * Picks random followers to pause.
   *
   * @throws LabException if there is no leader or there are too few followers
   */
  private static List<NodeId> pickFollowers(int followers, FaultContext scene) {
    NodeId leader =
        scene
            .cluster()
            .leader(scene.topic(), scene.partition())
            .orElseThrow(() -> NoTarget.exception("no leader"));
    List<NodeId> picked = new ArrayList<>(scene.running());
    picked.remove(leader);
    if (picked.size() < followers) {
      throw NoTarget.exception("not so many followers: " + picked);
    }
    while (picked.size() > followers) {
      picked.remove(scene.random().nextInt(picked.size()));
    }
    return picked;
  }

  /**
   * Returns a generous time limit for running these slowdowns one after another on one cluster. It
   * is not a strict upper bound.
   */
  private Duration lengthMax(List<SlowLevel> some) {
    // Each slowdown waits twice for the replicas to catch up, and twice for an acknowledgement.
    // Only one wait for an acknowledgement is counted here.
    Duration waits = LoadedCluster.LEVEL_MAX.multipliedBy(2).plus(LoadedCluster.SERVING_MAX);
    return some.stream()
        .map(level -> SlowLevels.before(plan).plus(SlowLevels.length(plan, level)).plus(waits))
        .reduce(Duration.ZERO, Duration::plus);
  }
}
