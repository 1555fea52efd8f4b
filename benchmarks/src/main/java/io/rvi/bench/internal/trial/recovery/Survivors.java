package io.rvi.bench.internal.trial.recovery;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.lab.Cluster;
import io.rvi.spi.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Probes the nodes that a fault left running, with requests that need no quorum.
 *
 * @param victims nodes that the fault paused or cut off; stopped nodes need not be listed
 */
record Survivors(Cluster cluster, String topic, Set<NodeId> victims) {
  /** Below the time for which any backend's client waits for a silent node. */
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
    return running.isEmpty() || describeThemselves(running);
  }

  /**
   * A status request bypasses the backend's own threads, and a description does not. A node that a
   * quick description omits has refused, as some do without a quorum; that is a response too. A
   * backend that cannot describe the topic at all is judged by its processes alone.
   */
  private boolean describeThemselves(List<NodeId> running) {
    long askedNs = System.nanoTime();
    Optional<TopicDescription> description = cluster.describe(topic);
    return description.isEmpty()
        || !isLate(askedNs)
        || description.get().partitions().stream()
            .flatMap(partition -> partition.replicaStates().stream())
            .map(TopicDescription.ReplicaState::node)
            .toList()
            .containsAll(running);
  }

  private static boolean isLate(long askedNs) {
    return System.nanoTime() - askedNs > PROMPT.toNanos();
  }
}
