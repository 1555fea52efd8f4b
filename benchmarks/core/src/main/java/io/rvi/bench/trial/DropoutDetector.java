package io.rvi.bench.trial;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.api.TopicDescription.Partition;
import io.rvi.api.TopicDescription.ReplicaState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares successive descriptions of a topic to find replicas that dropped out. Thread-safe.
 *
 * <p>Checking the in-sync set is not enough, because a majority protocol keeps an absent replica as
 * a voter.
 */
final class DropoutDetector {
  /** The placeholder for the log end offset of a replica that did not respond. */
  private static final long SILENT = -1;

  private final Duration detection;
  private final Map<Replica, Suspicion> suspects = new HashMap<>();
  private final SortedMap<NodeId, Sign> dropouts = new TreeMap<>();

  /** The symptom by which a dropout was detected. */
  enum Sign {
    LEFT("left the in-sync set"),
    UNRESPONSIVE("stopped responding"),
    STUCK("stopped replicating");

    private final String text;

    Sign(String text) {
      this.text = text;
    }

    String text() {
      return text;
    }
  }

  private record Replica(int partition, NodeId node) {}

  private record Suspicion(long logEnd, long sinceNs) {}

  /**
   * Creates a detector. A replica counts as a dropout once it has been unresponsive or stuck for
   * {@code detection}.
   */
  DropoutDetector(Duration detection) {
    this.detection = detection;
  }

  /** Processes the next description of the topic. */
  synchronized void observe(TopicDescription topic, long nowNs) {
    for (Partition partition : topic.partitions()) {
      partition.replicas().forEach(node -> observe(partition, node, nowNs));
    }
  }

  private void observe(Partition partition, NodeId node, long nowNs) {
    if (partition.leader().isPresent() && !partition.inSync().contains(node)) {
      dropouts.putIfAbsent(node, Sign.LEFT);
    }
    Optional<ReplicaState> state =
        partition.replicaStates().stream().filter(one -> one.node().equals(node)).findAny();
    long logEnd = state.map(ReplicaState::logEnd).orElse(SILENT);
    Replica replica = new Replica(partition.partition(), node);
    Suspicion earlier = suspects.get(replica);
    if (logEnd >= partition.highWatermark()) {
      suspects.remove(replica);
    } else if (earlier == null || earlier.logEnd() != logEnd) {
      // Only suspect the replica for now. On a busy machine it is normal to respond late once, or
      // to lag while making progress.
      suspects.put(replica, new Suspicion(logEnd, nowNs));
    } else if (nowNs - earlier.sinceNs() >= detection.toNanos()) {
      // Count a dropout only after the whole detection time, because some clients omit a node from
      // several descriptions after a single late response.
      dropouts.putIfAbsent(node, logEnd == SILENT ? Sign.UNRESPONSIVE : Sign.STUCK);
    }
  }

  /**
   * Whether more descriptions are needed to decide if a replica dropped out. This is the case if a
   * replica was missing from the latest description and no dropout has been found yet.
   */
  synchronized boolean awaitsResponse() {
    return dropouts.isEmpty()
        && suspects.values().stream().anyMatch(suspicion -> suspicion.logEnd() == SILENT);
  }

  /** Whether the result is clear: either a dropout was found, or no replica is under suspicion. */
  synchronized boolean isDecided() {
    return !dropouts.isEmpty() || suspects.isEmpty();
  }

  /** Every node that has dropped out, even if it has returned since. */
  synchronized SortedMap<NodeId, Sign> dropouts() {
    return new TreeMap<>(dropouts);
  }
}
