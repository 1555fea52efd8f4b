package io.rvi.bench.trial;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ZooKeeperEnsemble;
import io.rvi.bench.os.LabException;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Probes the nodes that a fault left running, with requests that need no quorum.
 *
 * @param victims nodes that the fault paused or cut off; stopped nodes need not be listed
 * @param mayLackQuorum whether the backend's protocol allows the cluster to stop serving. If so,
 *     the nodes only have to answer a status request, because without a quorum some backends refuse
 *     or delay even a request to describe the topic.
 */
record SurvivorProbe(Cluster cluster, String topic, Set<NodeId> victims, boolean mayLackQuorum) {

  private static final Duration PROMPT = Duration.ofMillis(250);

  /** Whether every survivor responds promptly now. */
  boolean arePrompt() {
    List<NodeId> running = new ArrayList<>();
    for (NodeId node : cluster.nodes()) {
      if (victims.contains(node)) {
        continue;
      }
      long askedNs = System.nanoTime();
      NodeStatus.State state = cluster.status(node).state();
      if (isLate(askedNs) || cluster.isPaused(node)) {
        return false;
      }
      if (state == NodeStatus.State.RUNNING) {
        running.add(node);
      }
    }
    return mayLackQuorum
        || running.isEmpty()
        || (describeThemselves(running) && isZooKeeperPrompt());
  }

  /**
   * Whether the topic's description includes the state of every running node. Unlike a status
   * request, this request goes through the backend's own threads. Clients omit a replica that does
   * not respond within a fraction of a second.
   */
  private boolean describeThemselves(List<NodeId> running) {
    return cluster.describe(topic).stream()
        .flatMap(description -> description.partitions().stream())
        .flatMap(partition -> partition.replicaStates().stream())
        .map(TopicDescription.ReplicaState::node)
        .toList()
        .containsAll(running);
  }

  /**
   * Whether ZooKeeper responds promptly. It is probed separately, because replicas still respond
   * promptly while they wait for a slow ZooKeeper.
   */
  private boolean isZooKeeperPrompt() {
    Optional<ZooKeeperEnsemble> ensemble = cluster.zooKeeper();
    long askedNs = System.nanoTime();
    try {
      if (ensemble.isPresent()) {
        var unused = ensemble.get().controller();
      }
      return !isLate(askedNs);
    } catch (StartException | LabException e) {
      return false;
    }
  }

  private static boolean isLate(long askedNs) {
    return System.nanoTime() - askedNs > PROMPT.toNanos();
  }
}
