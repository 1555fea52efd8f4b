package io.rvi.bench.fault;

import io.rvi.api.NodeId;
import io.rvi.bench.lab.Cluster;
import io.rvi.spi.NodeStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Checks that a cluster is healthy. This means that every node is running, each partition of a
 * topic has a leader, and all replicas are in sync. Each replica must also have reached the high
 * watermark that an earlier poll reported.
 */
public final class Health {
  private static final long POLL_MS = 100;

  private final Cluster cluster;
  private final String topic;

  /** Creates a check of a cluster and one of its topics. */
  public Health(Cluster cluster, String topic) {
    this.cluster = cluster;
    this.topic = topic;
  }

  /** Waits until the cluster is healthy. Returns the remaining problem if the time runs out. */
  public Optional<String> await(Duration patience) {
    long deadline = System.nanoTime() + patience.toNanos();
    TopicPoller looks = new TopicPoller();
    Optional<String> complaint = complaint(looks);
    if (complaint.isPresent()) {
      complaint =
          complaint(
              looks); // Poll again, because the first poll had no earlier one to compare with.
    }
    while (complaint.isPresent() && deadline - System.nanoTime() > 0) {
      PollDelay.millis(POLL_MS);
      complaint = complaint(looks);
    }
    return complaint;
  }

  /** The cluster's current problem, if it has one. */
  public Optional<String> complaint() {
    return await(Duration.ZERO);
  }

  private Optional<String> complaint(TopicPoller looks) {
    for (NodeId node : cluster.nodes()) {
      NodeStatus status = cluster.status(node);
      if (status.state() != NodeStatus.State.RUNNING) {
        return Optional.of(describe(node, status, cluster.dataDir(node)));
      }
    }
    return cluster
        .describe(topic)
        .map(looks::next)
        .orElseGet(() -> Optional.of("topic " + topic + " cannot be described"));
  }

  /**
   * Describes a node's status. The path of the data directory is masked, because trials store this
   * text in bundles that are shared.
   */
  static String describe(NodeId node, NodeStatus status, Path dataDir) {
    String detail = status.detail().replace(dataDir.toString(), "$DATA");
    return node + " is " + status.state() + ": " + detail;
  }
}
