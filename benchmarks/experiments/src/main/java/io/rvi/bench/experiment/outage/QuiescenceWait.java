package io.rvi.bench.experiment.outage;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.ZooKeeperEnsemble;
import io.rvi.bench.os.LabException;
import io.rvi.bench.trial.BoundedWait;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Waits until earlier faults have no remaining effect on the cluster.
 *
 * <p>It is not enough that the replicas have caught up. Replication continues while a node is
 * disconnected from ZooKeeper, and the node's session could then expire during the next trial.
 * Polling cannot reveal a running timer, so the state must stay unchanged for as long as any timer
 * can run.
 *
 * @param client the client that sends the load, whose connections to restarted nodes may still be
 *     backing off
 * @param quiet how long the state must not change
 */
record QuiescenceWait(LoadedCluster loaded, LogClient client, Duration quiet) {
  /**
   * The minimum number of attempts to find the cluster settled. With long timers, these attempts
   * may take longer than the usual time limit.
   */
  private static final int ATTEMPTS_MIN = 3;

  /**
   * The parts of the cluster's state that an earlier fault can still change.
   *
   * @param sessions see {@link ZooKeeperEnsemble#sessions}
   */
  record State(NodeId leader, long epoch, Map<String, Long> sessions) {
    boolean leaderControls() {
      Long controller = sessions.get("controller");
      return controller != null && controller.equals(sessions.get("nodes/" + leader.value()));
    }
  }

  /** The state that stayed unchanged, and the number of times that the wait had to start over. */
  record Settled(State state, int restarts) {}

  /**
   * Waits until the cluster has settled.
   *
   * @param when a phrase that completes the error message if the cluster does not settle
   */
  Settled await(String when) throws TrialException, StartException, InterruptedException {
    long endNs = System.nanoTime() + LoadedCluster.LEVEL_MAX.toNanos();
    String complaint = "";
    for (int attempt = 0; attempt < ATTEMPTS_MIN || System.nanoTime() - endNs < 0; attempt++) {
      loaded.awaitLevel(when);
      // Wait until a new append is acknowledged. Appends are acknowledged in order, so the backlog
      // of the last outage has then drained too.
      long sinceNs = loaded.loop().elapsedNs();
      LoadedCluster.awaitAck(loaded.loop(), sinceNs, "no append was acknowledged " + when);
      try {
        // Wait until the last outage's backlog has left the time window that keepsUp examines.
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

  /**
   * Returns the current state, or throws a {@link TrialException} that says why the cluster is not
   * healthy.
   */
  private State state() throws TrialException, StartException, InterruptedException {
    TopicDescription.Partition partition =
        BoundedWait.result(
                client.describe(OutageCluster.TOPIC), LoadedCluster.SERVING_MAX, "a poll")
            .partitions()
            .get(LoadedCluster.PARTITION);
    require(
        loaded.keepsUp(), loaded.refusal().orElse("the cluster does not keep up with its load"));
    require(partition.leader().isPresent(), "there is no leader");
    require(partition.inSync().containsAll(partition.replicas()), "a replica is out of sync");
    require(
        partition.replicaStates().size() == partition.replicas().size(),
        "the client does not reach every replica");
    Optional<ZooKeeperEnsemble> ensemble = loaded.cluster().zooKeeper();
    Map<String, Long> sessions = ensemble.isPresent() ? ensemble.get().sessions() : Map.of();
    // Accept an empty map, because a third-party backend may keep its znodes under other paths.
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
