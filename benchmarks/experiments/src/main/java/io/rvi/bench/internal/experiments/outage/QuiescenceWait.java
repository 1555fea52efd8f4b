package io.rvi.bench.internal.experiments.outage;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.trial.BoundedWait;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.lab.LabException;
import io.rvi.bench.lab.ZooKeeperEnsemble;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Waits until nothing is left of earlier faults.
 *
 * <p>Replicas that have caught up do not show that: replication continues while a node is out of
 * touch with ZooKeeper, and the session expires during the next trial. No poll reveals a running
 * timer, so the state has to stay the same for as long as one can run.
 *
 * @param client the load's own, whose connections to restarted nodes may still be backing off
 * @param quiet how long the state must not change
 */
record QuiescenceWait(LoadedCluster loaded, LogClient client, Duration quiet) {
  /** Long timers get this many attempts even after the usual time limit. */
  private static final int ATTEMPTS_MIN = 3;

  /**
   * What an earlier fault can still change.
   *
   * @param sessions see {@link ZooKeeperEnsemble#sessions}
   */
  record State(NodeId leader, long epoch, Map<String, Long> sessions) {
    boolean leaderControls() {
      Long controller = sessions.get("controller");
      return controller != null && controller.equals(sessions.get("nodes/" + leader.value()));
    }
  }

  /** A state that lasted, and how often the wait had to start again. */
  record Settled(State state, int restarts) {}

  /** Waits; {@code when} completes the error message if the cluster does not settle. */
  Settled await(String when) throws TrialException, StartException, InterruptedException {
    long endNs = System.nanoTime() + LoadedCluster.LEVEL_MAX.toNanos();
    String complaint = "";
    for (int attempt = 0; attempt < ATTEMPTS_MIN || System.nanoTime() - endNs < 0; attempt++) {
      loaded.awaitLevel(when);
      // Appends are acknowledged in order, so this also drains the backlog of the last outage.
      long sinceNs = loaded.loop().elapsedNs();
      LoadedCluster.awaitAck(loaded.loop(), sinceNs, "no append was acknowledged " + when);
      try {
        // The backlog of the last outage takes a moment to leave the window that is judged.
        var unused = BoundedWait.until(loaded::keepsUp, quiet);
        State before = state();
        TimeUnit.NANOSECONDS.sleep(quiet.toNanos());
        State after = state();
        if (after.equals(before)) {
          return new Settled(after, attempt);
        }
        complaint = before + " became " + after;
      } catch (TrialException | LabException e) {
        complaint = String.valueOf(e.getMessage());
        TimeUnit.NANOSECONDS.sleep(quiet.toNanos());
      }
    }
    throw new TrialException(
        "the cluster did not settle "
            + when
            + ": "
            + complaint
            + "; raise failureDetection or lower the rate of appends",
        null);
  }

  /** Throws a {@link TrialException} that names what is missing. */
  private State state() throws TrialException, StartException, InterruptedException {
    TopicDescription.Partition partition =
        BoundedWait.result(
                client.describe(OutageCluster.TOPIC), LoadedCluster.SERVING_MAX, "a poll")
            .partitions()
            .get(LoadedCluster.PARTITION);
    require(loaded.keepsUp(), "the cluster does not keep up with its load");
    require(partition.leader().isPresent(), "there is no leader");
    require(partition.inSync().containsAll(partition.replicas()), "a replica is out of sync");
    require(
        partition.replicaStates().size() == partition.replicas().size(),
        "the client does not reach every replica");
    Optional<ZooKeeperEnsemble> ensemble = loaded.cluster().zooKeeper();
    Map<String, Long> sessions = ensemble.isPresent() ? ensemble.get().sessions() : Map.of();
    // A backend from elsewhere may keep its znodes under other paths.
    require(
        sessions.isEmpty() || sessions.size() == loaded.cluster().nodes().size() + 1,
        "ZooKeeper has sessions only for " + sessions.keySet());
    return new State(partition.leader().orElseThrow(), partition.epoch(), sessions);
  }

  private static void require(boolean condition, String otherwise) throws TrialException {
    if (!condition) {
      throw new TrialException(otherwise, null);
    }
  }
}
