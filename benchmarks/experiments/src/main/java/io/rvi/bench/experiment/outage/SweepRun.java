package io.rvi.bench.experiment.outage;

import static io.rvi.bench.experiment.outage.OutageCluster.TOPIC;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.experiment.outage.SweepFinding.Role;
import io.rvi.bench.fault.FaultInjector;
import io.rvi.bench.fault.Injected;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.Outage;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.trial.BoundedWait;
import io.rvi.bench.trial.Clusters;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.PartitionPoller;
import io.rvi.bench.trial.Replacements;
import io.rvi.bench.trial.StepWork;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures one detection time on a fresh cluster. The pauses come before the kills, because
 * restarted nodes have cold JVMs.
 */
final class SweepRun {
  private static final long BETWEEN_POLLS_MS = 10;

  /**
   * The parameters of the run at each detection time. {@code pauses} and {@code kills} are counts
   * for each role (leader and follower).
   */
  record Spec(
      Duration pause,
      int pauses,
      int kills,
      double ratePerSecond,
      Duration warmUp,
      Duration resumeMax) {}

  private final Cell cell;
  private final Spec spec;
  private final long seed;
  private final Random random;
  private final long detectionMs;
  private final Duration quiet;
  private final List<SweepFinding.Pause> pauses = new ArrayList<>();
  private final List<OutageFinding.Trial> kills = new ArrayList<>();
  private @Nullable AckAudit audit;

  /** Prepares a run at the detection time that the cell's settings specify. */
  SweepRun(Cell cell, Spec spec, long seed) {
    this.cell = cell;
    this.spec = spec;
    this.seed = seed;
    this.random = new Random(seed);
    this.detectionMs = CellSettings.failureDetection(cell).toMillis();
    this.quiet = Timers.of(cell).quiet();
  }

  /**
   * Runs the pauses and kills. A failure is returned in the finding, with the results measured
   * before it.
   */
  SweepFinding.Level run(TrialContext context, Plan.Extra extra) throws InterruptedException {
    String failure = StepWork.failure(() -> measure(context, extra));
    return new SweepFinding.Level(detectionMs, pauses, kills, audit, failure);
  }

  private void measure(TrialContext context, Plan.Extra extra)
      throws StartException, TrialException, IOException, InterruptedException {
    String files = SweepFinding.files(detectionMs);
    Step step = new Step.CellStep(extra.cell(), extra.fork());
    try (OutageCluster session =
        OutageCluster.start(
            context.lab(),
            cell,
            context.tuning(),
            spec.ratePerSecond(),
            spec.resumeMax(),
            context.file(extra, files + ".history"),
            seed)) {
      try {
        TimeUnit.NANOSECONDS.sleep(spec.warmUp().toNanos());
        for (Role role : shuffled(spec.pauses())) {
          pauses.add(pause(session, role));
        }
        for (Role role : shuffled(spec.kills())) {
          Replacements replacements =
              new Replacements(context, step, DetectionAnalysis.NAME, cell, role.kill.label());
          kills.add(session.trial(role.kill, replacements::replace));
        }
      } finally {
        LoadedCluster.Ended ended = session.loaded().end();
        audit = ended.audit();
        List<Long> eventsNs = new ArrayList<>();
        pauses.forEach(pause -> eventsNs.add(pause.pausedNs()));
        kills.forEach(kill -> eventsNs.add(kill.times().injectedNs()));
        ended.files().write(context.raw(), step, files, eventsNs);
      }
    }
  }

  private List<Role> shuffled(int each) {
    List<Role> roles = new ArrayList<>();
    for (Role role : Role.values()) {
      roles.addAll(Collections.nCopies(each, role));
    }
    Collections.shuffle(roles, random);
    return roles;
  }

  /**
   * Pauses one node and observes the reaction. It first waits until all replicas are in sync, so
   * that every pause has the same chance of causing a false alarm.
   */
  private SweepFinding.Pause pause(OutageCluster session, Role role)
      throws TrialException, StartException, InterruptedException {
    Cluster cluster = session.loaded().cluster();
    OpenLoop loop = session.loaded().loop();
    session.loaded().awaitLevel("before a pause");
    LoadedCluster.awaitAck(loop, loop.elapsedNs(), "no append was acknowledged before a pause");
    long phaseNs = session.awaitPhase();
    NodeId victim = Clusters.leaderFirst(cluster, TOPIC, random).get(role == Role.LEADER ? 0 : 1);
    PauseReaction alarms =
        new PauseReaction(victim, partition(cluster.observer().describe(TOPIC)).epoch());

    session.loaded().faultBegins();
    long pausedNs = loop.elapsedNs();
    Injected paused = FaultInjector.pause(cluster, List.of(victim));
    CompletableFuture<TopicDescription> atEnd;
    try {
      long untilNs = loop.elapsedNs() + spec.pause().toNanos();
      Clusters.evidence(paused);
      TimeUnit.NANOSECONDS.sleep(untilNs - loop.elapsedNs());
      // Request the topic's state before the node resumes, because an evicted node can rejoin
      // between two polls. Do not wait for the response yet, because it needs an answer from the
      // paused node.
      atEnd = cluster.observer().describe(TOPIC);
    } finally {
      paused.heal();
    }
    long resumedNs = loop.elapsedNs();
    // Keep polling, because the node's session can still expire while it reconnects after the
    // pause.
    PartitionPoller polls =
        PartitionPoller.start(
            cluster,
            TOPIC,
            BETWEEN_POLLS_MS,
            loop::elapsedNs,
            (partition, nowNs) -> {
              alarms.see(partition);
              return true;
            });
    try (polls) {
      TimeUnit.NANOSECONDS.sleep(quiet.toNanos());
      LoadedCluster.awaitAck(loop, loop.elapsedNs(), "no append was acknowledged after a pause");
    }
    alarms.see(partition(atEnd));
    alarms.see(partition(cluster.observer().describe(TOPIC)));
    long watchedNs = loop.elapsedNs();
    // Wait until the load has recorded every acknowledgement up to watchedNs. Otherwise the verify
    // command would compute a different stall from the raw files.
    LoadedCluster.awaitAck(loop, watchedNs, "no append was acknowledged after a pause");
    long stallNs = Outage.after(loop.operations(), pausedNs, watchedNs).orElseThrow().lengthNs();
    return new SweepFinding.Pause(
        role,
        victim.toString(),
        phaseNs,
        pausedNs,
        resumedNs,
        watchedNs,
        stallNs,
        alarms.failover(),
        alarms.eviction());
  }

  private static TopicDescription.Partition partition(CompletableFuture<TopicDescription> poll)
      throws TrialException, InterruptedException {
    return BoundedWait.result(poll, LoadedCluster.SERVING_MAX, "a poll")
        .partitions()
        .get(LoadedCluster.PARTITION);
  }
}
