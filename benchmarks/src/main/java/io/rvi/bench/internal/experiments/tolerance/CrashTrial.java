package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.bench.experiment.AckAudit;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.CrashVariant;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.trial.BoundedWait;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.internal.trial.OpenResources;
import io.rvi.bench.internal.trial.Topics;
import io.rvi.bench.internal.trial.audit.CheckedLoad;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.OperationLog;
import io.rvi.spi.StartException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Kills replicas under load, in turn or at once, and checks after each kill whether writes resume.
 * Then restarts all of them and reads every log back.
 *
 * <p>Several cells can share a trial that kills the leader first. Each gets a topic on the first
 * nodes of the widest, so that all have the same leader.
 *
 * @param subjects the narrowest first; the widest has a replica on every machine
 */
public record CrashTrial(
    Machines machines, List<Subject> subjects, Shape shape, CrashVariant variant, long seed) {
  private static final String TOPIC = "crash";

  /** The trial stops the load itself; this bounds one that went wrong. */
  private static final Duration LOAD_MAX = Duration.ofMinutes(20);

  /** A cell, and the file for the history of its topic. */
  public record Subject(Cell cell, Path historyFile) {}

  /** What the trial showed of one cell, and the load that it was computed from. */
  public record Result(Cell cell, CrashFinding finding, LoadedCluster.Ended load) {}

  public CrashTrial {
    subjects = List.copyOf(subjects);
    if (subjects.size() != 1 && variant != CrashVariant.IN_TURN_LEADER_FIRST) {
      throw new IllegalArgumentException(subjects.size() + " cells cannot share " + variant);
    }
  }

  /**
   * Runs it on a cluster whose nodes are all up. They are all up again afterwards.
   *
   * @param results receives the result of every subject that has one, even if another's topic fails
   *     the trial: a lost record must not be hidden by a neighbour's timeout
   */
  public void run(Consumer<Result> results)
      throws TrialException, InterruptedException, StartException, IOException {
    OpenResources held = new OpenResources();
    Closeable closer = held::close;
    try (closer) {
      LogClient admin = held.add(machines.cluster().connect("topics", Map.of()));
      CrashedCluster scene = new CrashedCluster(machines, startLoads(admin, held), seed);
      Kills kills = kill(scene, admin);
      List<TrialException> failures = new ArrayList<>();
      for (Restart restart : restart(scene)) {
        try {
          results.accept(result(scene, kills, restart));
        } catch (TrialException e) {
          failures.add(e);
        }
      }
      if (!failures.isEmpty()) {
        throw failures.get(0);
      }
    }
  }

  private record Kills(FollowerCrash follower, KillSequence sequence, SimultaneousKills crowds) {}

  private Kills kill(CrashedCluster scene, LogClient admin)
      throws TrialException, InterruptedException, StartException {
    FollowerCrash follower = new FollowerCrash(scene, variant);
    List<CrashedTopic> whole = follower.run();
    KillSequence sequence =
        new KillSequence(scene, whole, variant == CrashVariant.IN_TURN_LEADER_FIRST);
    SimultaneousKills crowds =
        new SimultaneousKills(scene, variant == CrashVariant.AT_ONCE_WITH_LEADER);
    if (Variants.atOnce(variant)) {
      crowds.run();
    } else {
      // The first kill times the leader stall of every topic.
      for (CrashedTopic topic : subjects.size() > 1 ? whole : List.<CrashedTopic>of()) {
        Topics.spreadLeaders(machines.cluster(), admin, topic.name);
      }
      sequence.run();
    }
    return new Kills(follower, sequence, crowds);
  }

  private Result result(CrashedCluster scene, Kills kills, Restart restart)
      throws TrialException, InterruptedException, StartException, IOException {
    CrashedTopic topic = restart.topic();
    if (!restart.isInTime()) {
      throw new TrialException(
          "writes did not resume after all replicas were restarted within "
              + LoadedCluster.SERVING_MAX.toSeconds()
              + " s",
          null);
    }
    LoadedCluster.Ended ended = topic.loaded.end();
    requireRead(ended.audit());
    OperationLog operations = ended.load().operations();
    CrashFinding finding =
        new CrashFinding(
            kills.sequence().findings(topic, operations, restart.atNs()),
            ended.audit(),
            ended.load().counts(),
            restart.tookMs(),
            variant,
            seed,
            kills.crowds().findings(operations),
            kills.sequence().refusal(topic),
            kills.follower().finding(topic, operations),
            shape.ratePerSecond(),
            scene.undecided(topic),
            null);
    return new Result(topic.cell, finding, ended);
  }

  /** Each topic has a client of its own, so that one whose writes stop holds up no other. */
  private List<CrashedTopic> startLoads(LogClient admin, OpenResources held)
      throws TrialException, InterruptedException, StartException, IOException {
    Cluster cluster = machines.cluster();
    List<NodeId> nodes = createTopics(admin);
    long fittingS = (long) (OpenLoopPlan.OPERATIONS_MAX / 2.0 / shape.ratePerSecond());
    CheckedLoad.Schedule load =
        new CheckedLoad.Schedule(
            shape.ratePerSecond(), Duration.ofSeconds(Math.min(LOAD_MAX.toSeconds(), fittingS)));
    List<CrashedTopic> topics = new ArrayList<>();
    for (Subject subject : subjects) {
      Cell cell = subject.cell();
      String name = topic(cell);
      LogClient client = topics.isEmpty() ? admin : held.add(cluster.connect(name, Map.of()));
      LoadedCluster loaded =
          held.add(new LoadedCluster(cluster, client, cell, name, load, subject.historyFile()));
      topics.add(
          new CrashedTopic(
              cell, name, nodes.subList(0, cell.replicas()), loaded, shape.resumeMax()));
    }
    return topics;
  }

  /** Returns the nodes in the order in which topics use them. */
  private List<NodeId> createTopics(LogClient admin) throws TrialException, InterruptedException {
    Cluster cluster = machines.cluster();
    Topics.create(admin, TOPIC, cluster.nodes().size());
    if (subjects.size() == 1) {
      return cluster.nodes();
    }
    List<NodeId> nodes = Topics.placement(admin, TOPIC);
    Map<String, List<NodeId>> narrower = new LinkedHashMap<>();
    for (Subject subject : subjects.subList(0, subjects.size() - 1)) {
      narrower.put(topic(subject.cell()), nodes.subList(0, subject.cell().replicas()));
    }
    Topics.createOn(cluster, admin, narrower);
    Topics.spreadLeaders(cluster, admin, TOPIC);
    return nodes;
  }

  private String topic(Cell cell) {
    return cell.replicas() == machines.cluster().nodes().size()
        ? TOPIC
        : TOPIC + "-" + cell.replicas();
  }

  /** When the nodes were restarted, on a topic's clock, and how long its writes took to resume. */
  private record Restart(CrashedTopic topic, long atNs, long tookMs, boolean isInTime) {}

  private static List<Restart> restart(CrashedCluster scene)
      throws InterruptedException, StartException {
    Map<CrashedTopic, Long> waiting = new LinkedHashMap<>();
    scene.topics.forEach(topic -> waiting.put(topic, topic.nowNs()));
    scene.restart();
    // An overloaded cluster may not catch up before its load stops.
    boolean isExcused = scene.undecided() != null;
    List<Restart> restarts = new ArrayList<>();
    BooleanSupplier haveAllResumed =
        () -> {
          waiting.forEach(
              (topic, atNs) -> {
                if (isExcused || topic.loaded.loop().committedSince(atNs)) {
                  restarts.add(new Restart(topic, atNs, (topic.nowNs() - atNs) / 1_000_000, true));
                }
              });
          restarts.forEach(restart -> waiting.remove(restart.topic()));
          return waiting.isEmpty();
        };
    if (!BoundedWait.until(haveAllResumed, LoadedCluster.SERVING_MAX)) {
      waiting.forEach((topic, atNs) -> restarts.add(new Restart(topic, atNs, 0, false)));
    }
    return restarts;
  }

  /** A read that timed out shows neither that records are lost nor that they are safe. */
  private static void requireRead(AckAudit audit) throws TrialException {
    if (audit.unavailable() > 0 && audit.violations().isEmpty()) {
      throw new TrialException(
          audit.unavailable() + " acknowledged records could not be read back after the restart",
          null);
    }
  }
}
