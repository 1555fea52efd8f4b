package io.rvi.bench.overlap;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Requests leader transfers and reassignments without waiting for them. */
final class Moves {
  private final LogClient admin;
  private final Quorums quorums;
  private final Journal journal;
  private final List<CompletableFuture<Boolean>> transfers = new ArrayList<>();
  private final List<CompletableFuture<Boolean>> reassignments = new ArrayList<>();

  /**
   * The expected replicas of each partition, leader first. They are tracked here because the
   * cluster may not answer a metadata request during an outage.
   */
  private final List<List<NodeId>> placement = new ArrayList<>();

  private List<TopicDescription.Partition> previous = List.of();
  private long moved;

  Moves(LogClient admin, Quorums quorums, Journal journal) {
    this.admin = admin;
    this.quorums = quorums;
    this.journal = journal;
  }

  /** Takes the placement of a fully replicated topic as the basis for the next requests. */
  void startFrom(TopicDescription topic) {
    for (TopicDescription.Partition before : previous) {
      if (!before.replicas().containsAll(topic.partitions().get(before.partition()).replicas())) {
        moved++;
      }
    }
    previous = topic.partitions();
    placement.clear();
    for (TopicDescription.Partition partition : topic.partitions()) {
      List<NodeId> replicas = new ArrayList<>(partition.replicas());
      Collections.swap(replicas, 0, replicas.indexOf(partition.leader().orElseThrow()));
      placement.add(replicas);
    }
  }

  /**
   * Forgets the previous placement. Otherwise a placement change that no fault requested would
   * count as a completed reassignment.
   */
  void forgetPlacement() {
    previous = List.of();
  }

  void transfer(Fault.Transfer fault) {
    List<NodeId> replicas = placement.get(fault.partition());
    Collections.swap(replicas, 0, 1 + fault.follower());
    NodeId leader = replicas.get(0);
    transfers.add(
        track(
            fault + " to " + leader,
            admin.transferLeadership(Layout.TOPIC, fault.partition(), leader)));
  }

  void reassign(Fault.Reassign fault) {
    List<NodeId> replicas = placement.get(fault.partition());
    NodeId spare =
        Layout.NODES.stream().filter(node -> !replicas.contains(node)).findFirst().orElseThrow();
    replicas.set(fault.replica(), spare);
    reassignments.add(
        track(
            fault + " to " + replicas,
            quorums.moving(
                fault.partition(),
                admin.reassign(Layout.TOPIC, fault.partition(), List.copyOf(replicas)))));
  }

  private CompletableFuture<Boolean> track(String move, CompletableFuture<Void> request) {
    journal.note("inject " + move);
    return request.handle(
        (done, failure) -> {
          journal.note(failure == null ? "completed " + move : "failed " + move + ": " + failure);
          return Requests.succeeded(failure);
        });
  }

  /** Waits for every transfer and returns how many succeeded. */
  long awaitTransfers() {
    return successes(transfers);
  }

  /** Waits for every reassignment and returns a lower bound on how many were carried out. */
  long awaitReassignments() {
    // Also count the observed placement changes, because a request that timed out often completes
    // later.
    return Math.max(moved, successes(reassignments));
  }

  private static long successes(List<CompletableFuture<Boolean>> requests) {
    return requests.stream()
        .filter(request -> request.orTimeout(1, TimeUnit.MINUTES).join())
        .count();
  }
}
