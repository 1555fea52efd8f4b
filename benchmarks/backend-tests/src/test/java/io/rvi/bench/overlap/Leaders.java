package io.rvi.bench.overlap;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.lab.Cluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Makes a given node a leader. This is needed because a schedule names its nodes in advance, to
 * avoid conflicting outages, but cannot know which nodes will be leaders.
 */
final class Leaders {
  private final Cluster cluster;
  private final LogClient admin;
  private final Quorums quorums;
  private final Journal journal;

  Leaders(Cluster cluster, LogClient admin, Quorums quorums, Journal journal) {
    this.cluster = cluster;
    this.admin = admin;
    this.quorums = quorums;
    this.journal = journal;
  }

  /**
   * Returns a partition that the node leads, after moving one to the node if necessary. All servers
   * must be reachable.
   */
  int partitionLedBy(NodeId node) throws Exception {
    int led =
        Polls.first(
                node + " to lead a partition",
                () -> {
                  Optional<TopicDescription.Partition> closest = closest(node);
                  closest
                      .filter(partition -> !leads(node, partition))
                      .ifPresent(partition -> advance(node, partition));
                  return closest.filter(partition -> leads(node, partition));
                })
            .partition();
    journal.note(node + " leads partition " + led);
    return led;
  }

  /** Makes a node the leader of a partition, and retries the transfer until it succeeds. */
  void lead(int partition, NodeId node) throws Exception {
    Polls.until(node + " to lead partition " + partition, () -> transfer(partition, node));
  }

  /**
   * Moves a partition to the given replicas, and retries the reassignment until it succeeds. The
   * first replica becomes the preferred leader.
   */
  void place(int partition, List<NodeId> replicas) throws Exception {
    Polls.until("partition " + partition + " on " + replicas, () -> reassign(partition, replicas));
  }

  /** Requests a leadership transfer, waits for it, and returns whether it succeeded. */
  boolean transfer(int partition, NodeId node) {
    return await(
        "transfer of partition " + partition + " to " + node,
        admin.transferLeadership(Layout.TOPIC, partition, node));
  }

  private Optional<TopicDescription.Partition> closest(NodeId node) {
    return cluster.describe(Layout.TOPIC).stream()
        .flatMap(topic -> topic.partitions().stream())
        .max(
            Comparator.comparing((TopicDescription.Partition partition) -> leads(node, partition))
                .thenComparing(partition -> partition.inSync().contains(node))
                .thenComparing(partition -> partition.replicas().contains(node)));
  }

  private static boolean leads(NodeId node, TopicDescription.Partition partition) {
    return partition.leader().equals(Optional.of(node));
  }

  private void advance(NodeId node, TopicDescription.Partition partition) {
    if (partition.inSync().contains(node)) {
      transfer(partition.partition(), node);
    } else if (!partition.replicas().contains(node)) {
      List<NodeId> replicas = new ArrayList<>(partition.replicas());
      replicas.set(0, node);
      reassign(partition.partition(), replicas);
    }
  }

  private boolean reassign(int partition, List<NodeId> replicas) {
    return await(
        "reassignment of partition " + partition + " to " + replicas,
        quorums.moving(partition, admin.reassign(Layout.TOPIC, partition, replicas)));
  }

  private boolean await(String move, CompletableFuture<Void> request) {
    boolean done =
        request
            .handle((result, failure) -> Requests.succeeded(failure))
            .orTimeout(1, TimeUnit.MINUTES)
            .join();
    journal.note((done ? "completed " : "failed ") + move);
    return done;
  }
}
