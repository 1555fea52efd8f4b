package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.check.HistoryClock;
import io.rvi.bench.check.RecordedProducer;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.experiments.tolerance.CrashedTopic.Crash;
import io.rvi.bench.internal.trial.recovery.Recovery;
import io.rvi.bench.load.OperationLog;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Kills every replica, one after the other, and sees after each whether writes resume. Once they
 * have stopped they cannot resume by further kills, nor after the last replica's: these kills are
 * made, but nothing is asked after them.
 *
 * <p>The replicas of the narrowest topic die first. They are replicas of all wider topics too, so
 * one sequence gives the count of every topic.
 */
final class KillSequence {
  /** For the answer that a client gets where writes have stopped. */
  private static final Duration REFUSAL_MAX = Duration.ofSeconds(2);

  private static final int REFUSAL_ATTEMPTS = 5;

  /** What a client reports when it has not reached the leader in time. */
  private static final Set<ErrorCode> TIMEOUTS =
      Set.of(ErrorCode.DEADLINE_EXCEEDED, ErrorCode.NO_LEADER);

  private static final int READ_BYTES = 1 << 16;

  private final CrashedCluster scene;
  private final List<CrashedTopic> topics;
  private final boolean leaderFirst;
  private final List<PendingKill> kills = new ArrayList<>();
  private final Map<CrashedTopic, CrashFinding.@Nullable Refusal> refusals = new HashMap<>();

  /** The topics whose writes have resumed after every kill so far. */
  private final List<CrashedTopic> writing;

  /** {@code topics} are those of the scene that still need a count, the narrowest first. */
  KillSequence(CrashedCluster scene, List<CrashedTopic> topics, boolean leaderFirst) {
    this.scene = scene;
    this.topics = List.copyOf(topics);
    this.leaderFirst = leaderFirst;
    this.writing = new ArrayList<>(topics);
  }

  void run() throws TrialException, InterruptedException, StartException {
    for (CrashedTopic narrowest : topics) {
      while (scene.undecided(narrowest) == null && !scene.alive(narrowest).isEmpty()) {
        killOneOf(narrowest);
      }
    }
  }

  private void killOneOf(CrashedTopic narrowest)
      throws TrialException, InterruptedException, StartException {
    if (scene.undecided() != null) {
      // Only topics that have their count go on, so that their records are put at risk.
      writing.clear();
    }
    List<CrashedTopic> watched =
        writing.stream().filter(topic -> scene.alive(topic).size() > 1).toList();
    // A single replica needs acknowledged records at risk too.
    Optional<Map<CrashedTopic, NodeId>> ready =
        scene.awaitReady(kills.isEmpty() ? writing : watched);
    if (ready.isEmpty()) {
      return;
    }
    Map<CrashedTopic, NodeId> leaders = ready.get();
    NodeId victim = victim(narrowest, leaders.get(narrowest));
    Map<CrashedTopic, Crash> crashes = scene.kill(List.of(victim), watched);
    crashes.keySet().retainAll(topics);
    for (Map.Entry<CrashedTopic, Crash> hit : crashes.entrySet()) {
      CrashedTopic topic = hit.getKey();
      Crash crash = hit.getValue();
      // The last replica of a topic that still writes is its leader.
      boolean ofLeader =
          watched.contains(topic) ? victim.equals(leaders.get(topic)) : writing.contains(topic);
      kills.add(new PendingKill(topic, crash, ofLeader));
      if (crash.recovery() == Recovery.STOPPED && !leaderFirst) {
        refusals.put(topic, askWhatIsRefused(topic, crash.down()));
      }
      boolean wasLast = writing.contains(topic) && scene.alive(topic).isEmpty();
      if (wasLast || crash.recovery() == Recovery.STOPPED) {
        scene.count(topic);
      }
      if (!crash.resumed()) {
        writing.remove(topic);
      }
    }
  }

  /** The leader is null if the topic has stopped or has only one replica left. */
  private NodeId victim(CrashedTopic topic, @Nullable NodeId leader) {
    if (leader != null && leaderFirst && kills.isEmpty()) {
      return leader;
    }
    boolean sparesLeader = !leaderFirst && scene.alive(topic).size() > 1;
    return scene.pick(sparesLeader ? scene.followers(topic, leader) : scene.alive(topic));
  }

  /**
   * What an append and a read come to while too few replicas are up, the leader among them. Below
   * min.insync.replicas the leader is expected to respond, so a timeout shows nothing, and the
   * result is null if there is no other.
   */
  private CrashFinding.@Nullable Refusal askWhatIsRefused(CrashedTopic topic, int down)
      throws InterruptedException, StartException {
    try (LogClient client =
        scene
            .cluster()
            .connect(
                "refused",
                Map.of(CommonSettings.REQUEST_DEADLINE.key(), REFUSAL_MAX.toMillis() + "ms"))) {
      ReplicatedLog log = client.open(topic.name, 0);
      // An append that times out may still commit later, so the history has to know it.
      try (RecordedProducer probe = topic.loaded.probe(log, topic.cell.recordBytes())) {
        for (int attempt = 0; attempt < REFUSAL_ATTEMPTS; attempt++) {
          Answer append = answer(probe.append(HistoryClock.nowNs()));
          Answer read = answer(log.read(0, READ_BYTES, Consistency.COMMITTED));
          if (topic.cell.minInSync() == 1 || !(append.isTimeout() || read.isTimeout())) {
            return new CrashFinding.Refusal(down, append.code(), read.code());
          }
        }
      }
      return null;
    }
  }

  /** The code is empty if there was no error. */
  private record Answer(String code, boolean isTimeout) {}

  private static Answer answer(CompletableFuture<?> future) throws InterruptedException {
    try {
      Object unused = future.get(2 * REFUSAL_MAX.toMillis(), TimeUnit.MILLISECONDS);
      return new Answer("", false);
    } catch (ExecutionException e) {
      return e.getCause() instanceof LogException typed
          ? new Answer(typed.code().name(), TIMEOUTS.contains(typed.code()))
          : new Answer(String.valueOf(e.getCause()), false);
    } catch (TimeoutException e) {
      return new Answer("no answer by the deadline", true);
    }
  }

  CrashFinding.@Nullable Refusal refusal(CrashedTopic topic) {
    return refusals.get(topic);
  }

  List<CrashFinding.Kill> findings(CrashedTopic topic, OperationLog operations, long restartNs) {
    List<PendingKill> own = kills.stream().filter(kill -> kill.topic().equals(topic)).toList();
    List<CrashFinding.Kill> findings = new ArrayList<>();
    for (int i = 0; i < own.size(); i++) {
      PendingKill kill = own.get(i);
      long untilNs = i + 1 < own.size() ? own.get(i + 1).crash().atNs() : restartNs;
      findings.add(kill.crash().asKill(kill.leader(), operations, untilNs));
    }
    return findings;
  }

  private record PendingKill(CrashedTopic topic, Crash crash, boolean leader) {}
}
