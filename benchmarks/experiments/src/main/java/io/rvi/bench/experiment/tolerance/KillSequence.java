package io.rvi.bench.experiment.tolerance;

import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.history.HistoryClock;
import io.rvi.bench.history.RecordedProducer;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.trial.Recovery;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Kills the replicas one at a time, and checks after each kill whether writes resume. The check is
 * skipped if writes have already stopped or no replica is left, because writes cannot resume then.
 */
final class KillSequence {
  /**
   * The deadline of the requests that find out which error a client gets after writes have stopped.
   */
  private static final Duration REFUSAL_MAX = Duration.ofSeconds(2);

  private static final int REFUSAL_ATTEMPTS = 5;

  /** The errors that a client reports when it has not reached the leader in time. */
  private static final Set<ErrorCode> TIMEOUTS =
      Set.of(ErrorCode.DEADLINE_EXCEEDED, ErrorCode.NO_LEADER);

  private static final int READ_BYTES = 1 << 16;

  private final CrashedCluster scene;
  private final boolean leaderFirst;
  private final List<PendingKill> kills = new ArrayList<>();
  private CrashFinding.@Nullable Refusal refusal;

  KillSequence(CrashedCluster scene, boolean leaderFirst) {
    this.scene = scene;
    this.leaderFirst = leaderFirst;
  }

  void run() throws TrialException, InterruptedException, StartException {
    boolean isWriting = true;
    while (scene.undecided() == null && !scene.alive().isEmpty()) {
      boolean isWatched = isWriting && scene.alive().size() > 1;
      // Always wait before the first kill, so that even a single replica has acknowledged records
      // that it could lose.
      NodeId leader = isWatched || kills.isEmpty() ? scene.awaitReady().orElse(null) : null;
      if (scene.undecided() != null) {
        return;
      }
      NodeId victim = victim(leader);
      Crash crash = scene.kill(List.of(victim), isWatched);
      // If writes still work with only one replica left, that replica must be the leader.
      kills.add(new PendingKill(crash, isWatched ? victim.equals(leader) : isWriting));
      if (crash.recovery() == Recovery.STOPPED && !leaderFirst) {
        refusal = askWhatIsRefused(crash.down());
      }
      isWriting = crash.resumed();
    }
  }

  /**
   * Chooses the next replica to kill.
   *
   * @param leader the current leader, or null if writes have stopped or only one replica is left
   */
  private NodeId victim(@Nullable NodeId leader) {
    if (leader != null && leaderFirst && kills.isEmpty()) {
      return leader;
    }
    boolean sparesLeader = !leaderFirst && scene.alive().size() > 1;
    return scene.pick(sparesLeader ? scene.followers(leader) : scene.alive());
  }

  /**
   * Sends an append and a read while the leader is up but too few replicas are running, and returns
   * the responses. If min.insync.replicas is above 1, the leader is expected to respond, so a
   * timeout proves nothing and the attempt is repeated. Returns null if all of those attempts time
   * out.
   */
  private CrashFinding.@Nullable Refusal askWhatIsRefused(int down)
      throws InterruptedException, StartException {
    try (LogClient client =
        scene
            .cluster()
            .connect(
                "refused",
                Map.of(CommonSettings.REQUEST_DEADLINE.key(), REFUSAL_MAX.toMillis() + "ms"))) {
      ReplicatedLog log = client.open(CrashedCluster.TOPIC, 0);
      // An append that times out may still commit later, so it must be in the history.
      try (RecordedProducer probe = scene.loaded.probe(log, scene.cell.recordBytes())) {
        for (int attempt = 0; attempt < REFUSAL_ATTEMPTS; attempt++) {
          Answer append = answer(probe.append(HistoryClock.nowNs()));
          Answer read = answer(log.read(0, READ_BYTES, Consistency.COMMITTED));
          if (scene.cell.minInSync() == 1 || !(append.isTimeout() || read.isTimeout())) {
            return new CrashFinding.Refusal(down, append.code(), read.code());
          }
        }
      }
      return null;
    }
  }

  /** The result of a probe. The code is empty if there was no error. */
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

  CrashFinding.@Nullable Refusal refusal() {
    return refusal;
  }

  List<CrashFinding.Kill> findings(OperationLog operations, long restartNs, StallTiming stalls) {
    List<CrashFinding.Kill> findings = new ArrayList<>();
    for (int i = 0; i < kills.size(); i++) {
      PendingKill kill = kills.get(i);
      long untilNs = i + 1 < kills.size() ? kills.get(i + 1).crash().atNs() : restartNs;
      Long outageNs =
          stalls == StallTiming.NONE ? null : kill.crash().outageNs(operations, untilNs);
      findings.add(kill.crash().asKill(kill.leader(), outageNs));
    }
    return findings;
  }

  private record PendingKill(Crash crash, boolean leader) {}
}
