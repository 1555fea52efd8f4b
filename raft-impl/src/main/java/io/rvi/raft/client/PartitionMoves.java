package io.rvi.raft.client;

import io.rvi.api.ErrorCode;
import io.rvi.api.NodeId;
import io.rvi.api.RequestFailedException;
import io.rvi.client.Loop;
import io.rvi.raft.wire.ChangeRow;
import io.rvi.raft.wire.Query;
import io.rvi.raft.wire.ReplicaStatus;
import io.rvi.raft.wire.Row;
import io.rvi.raft.wire.Topic;
import io.rvi.spi.ReassignmentCheck;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Reassigns partitions and transfers leadership. A reassignment request is written to the catalog
 * (the Raft group that stores topic metadata), and a transfer request goes to the partition's
 * leader. The nodes carry out the request, and this class polls until the change is complete.
 */
final class PartitionMoves {
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final List<NodeId> nodes;
  private final Topics topics;
  private final Links links;
  private final Loop loop;

  PartitionMoves(List<NodeId> nodes, Topics topics, Links links, Loop loop) {
    this.nodes = nodes;
    this.topics = topics;
    this.links = links;
    this.loop = loop;
  }

  /**
   * Reassigns a partition. The future completes when the partition's voters are exactly the wanted
   * nodes, and one of them leads.
   */
  CompletableFuture<Void> reassign(
      String topic, int partition, List<NodeId> wanted, long deadline) {
    String complaint = ReassignmentCheck.complaint(topic + "/" + partition, wanted, nodes);
    if (!complaint.isEmpty()) {
      throw new RequestFailedException(ErrorCode.INVALID_ARGUMENT, complaint);
    }
    // The id lets the catalog recognize a retry. Set the low bit, because 0 means "no id".
    long requestId = ThreadLocalRandom.current().nextLong() | 1;
    return topics
        .leaders(topic, partition, deadline)
        .thenCompose(
            leaders ->
                topics
                    .change(ChangeRow.reassign(topic, partition, requestId, wanted), deadline)
                    .thenCompose(
                        found -> awaitReached(found, partition, wanted, leaders, deadline)));
  }

  private CompletableFuture<Void> awaitReached(
      Topic found, int partition, List<NodeId> wanted, LeaderTracker leaders, long deadline) {
    Row row = found.rows().get(partition);
    if (row.target().equals(wanted) && row.settled()) {
      return awaitVoters(Set.copyOf(wanted), leaders, deadline);
    }
    String open =
        row.target().equals(wanted)
            ? "has not reached " + wanted + " yet; ready nodes: " + row.ready()
            : "is being moved to " + row.target() + " instead";
    return later(
        found.name() + "/" + partition + " " + open,
        deadline,
        () ->
            topics
                .latest(found.name(), deadline)
                .thenCompose(next -> awaitReached(next, partition, wanted, leaders, deadline)));
  }

  private CompletableFuture<Void> awaitVoters(
      Set<NodeId> wanted, LeaderTracker leaders, long deadline) {
    return leaders
        .find(deadline)
        .thenCompose(
            leader ->
                links
                    .shared(leader.node())
                    .ask(leaders.catalog(), new Query.Status(leaders.group().getUuid()).encode())
                    .handle(
                        (reply, failure) ->
                            Describer.heard(reply)
                                .filter(ReplicaStatus::leading)
                                .filter(status -> status.voters().equals(wanted))
                                .filter(status -> wanted.contains(status.node()))
                                .isPresent())
                    .thenCompose(
                        reached -> {
                          if (reached) {
                            return CompletableFuture.<Void>completedFuture(null);
                          }
                          leaders.lost(leader, false);
                          return later(
                              wanted + " are not all of the voters yet",
                              deadline,
                              () -> awaitVoters(wanted, leaders, deadline));
                        }));
  }

  /**
   * Transfers a partition's leadership. The future completes when the wanted node leads the
   * partition.
   */
  CompletableFuture<Void> transferLeadership(
      String topic, int partition, NodeId wanted, long deadline) {
    return topics
        .leaders(topic, partition, deadline)
        .thenCompose(
            leaders ->
                topics
                    .latest(topic, deadline)
                    .thenCompose(
                        found -> {
                          List<NodeId> target = found.rows().get(partition).target();
                          if (!target.contains(wanted)) {
                            throw new RequestFailedException(
                                ErrorCode.INVALID_ARGUMENT,
                                wanted
                                    + " holds no replica of "
                                    + topic
                                    + "/"
                                    + partition
                                    + ", or is leaving it; name one of "
                                    + target);
                          }
                          return transfer(wanted, leaders, deadline);
                        }));
  }

  private CompletableFuture<Void> transfer(NodeId wanted, LeaderTracker leaders, long deadline) {
    return leaders
        .find(deadline)
        .thenCompose(
            leader -> {
              if (leader.node().equals(wanted)) {
                return confirm(leader, leaders, deadline);
              }
              return links
                  .shared(leader.node())
                  .read(leaders.group(), new Query.HandOver(wanted).encode())
                  .handle((reply, failure) -> null)
                  .thenCompose(
                      asked -> {
                        leaders.lost(leader, false);
                        return later(
                            leader.node() + " has not transferred leadership to " + wanted,
                            deadline,
                            () -> transfer(wanted, leaders, deadline));
                      });
            });
  }

  /**
   * Confirms that the wanted node really leads, and repeats the transfer if it does not. The check
   * is needed because the leader that the tracker has cached may be out of date.
   */
  private CompletableFuture<Void> confirm(Leader wanted, LeaderTracker leaders, long deadline) {
    return links
        .shared(wanted.node())
        .ask(leaders.catalog(), new Query.Leading(leaders.group().getUuid()).encode())
        .handle(
            (reply, failure) -> Describer.heard(reply).filter(ReplicaStatus::leading).isPresent())
        .thenCompose(
            leads -> {
              if (leads) {
                return CompletableFuture.<Void>completedFuture(null);
              }
              leaders.lost(wanted, false);
              return later(
                  wanted.node() + " has not confirmed that it leads",
                  deadline,
                  () -> transfer(wanted.node(), leaders, deadline));
            });
  }

  private CompletableFuture<Void> later(
      String open, long deadline, Supplier<CompletableFuture<Void>> next) {
    if (loop.now() - deadline >= -PAUSE.toNanos()) {
      return CompletableFuture.failedFuture(
          new RequestFailedException(
              ErrorCode.DEADLINE_EXCEEDED, open + "; it may still be carried out"));
    }
    CompletableFuture<Void> rested = new CompletableFuture<>();
    loop.after(PAUSE.toNanos(), () -> rested.complete(null));
    return rested.thenCompose(done -> next.get());
  }
}
