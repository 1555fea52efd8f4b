package io.rvi.bench.overlap;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.lab.fault.Health;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.OfflineLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Requires every partition to be fully replicated. */
final class Replication {
  private static final Duration RECOVERY_MAX = Duration.ofMinutes(1);
  private static final Duration POLL = Duration.ofMillis(100);

  private final Cluster cluster;

  Replication(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Waits until all nodes run and all replicas are caught up and in sync (Raft: voters). */
  TopicDescription awaitFull() throws InterruptedException {
    return await(Replication::isFull);
  }

  /** Also waits until every replica ends at the high watermark, which needs an idle cluster. */
  TopicDescription awaitConverged() throws InterruptedException {
    return await(
        partition ->
            isFull(partition)
                && partition.replicaStates().stream()
                    .allMatch(replica -> replica.logEnd() == partition.highWatermark()));
  }

  /** Waits until all other nodes run, and their replicas are in sync and have caught up. */
  void awaitFullWithout(Set<NodeId> absent) throws Exception {
    Map<Integer, Long> goals = new HashMap<>();
    Polls.until(
        "all nodes but " + absent + " to run and catch up",
        () ->
            cluster.nodes().stream()
                    .filter(node -> !absent.contains(node))
                    .allMatch(node -> cluster.status(node).state() == NodeStatus.State.RUNNING)
                && cluster.describe(Layout.TOPIC).stream()
                    .anyMatch(
                        topic ->
                            topic.partitions().stream()
                                .allMatch(partition -> isFullWithout(absent, partition, goals))));
  }

  /** A partition's goal is the first high watermark seen, since the load keeps raising it. */
  private static boolean isFullWithout(
      Set<NodeId> absent, TopicDescription.Partition partition, Map<Integer, Long> goals) {
    if (partition.leader().isEmpty()) {
      return false;
    }
    long goal = goals.computeIfAbsent(partition.partition(), first -> partition.highWatermark());
    List<NodeId> caughtUp =
        partition.replicaStates().stream()
            .filter(replica -> replica.logEnd() >= goal)
            .map(TopicDescription.ReplicaState::node)
            .filter(partition.inSync()::contains)
            .toList();
    return partition.replicas().stream()
        .allMatch(node -> absent.contains(node) || caughtUp.contains(node));
  }

  private static boolean isFull(TopicDescription.Partition partition) {
    Set<NodeId> replicas = Set.copyOf(partition.replicas());
    return replicas.size() == Layout.REPLICAS
        && partition.leader().filter(replicas::contains).isPresent()
        && partition.inSync().equals(replicas)
        && partition.replicaStates().stream()
            .map(TopicDescription.ReplicaState::node)
            .collect(Collectors.toSet())
            .equals(replicas);
  }

  private TopicDescription await(Predicate<TopicDescription.Partition> condition)
      throws InterruptedException {
    long deadlineNs = System.nanoTime() + RECOVERY_MAX.toNanos();
    while (!Thread.interrupted()) {
      Optional<String> unhealthy =
          new Health(cluster, Layout.TOPIC).await(Duration.ofNanos(deadlineNs - System.nanoTime()));
      Optional<TopicDescription> topic = cluster.describe(Layout.TOPIC);
      if (unhealthy.isEmpty()
          && topic.isPresent()
          && topic.get().partitions().stream().allMatch(condition)) {
        return topic.get();
      }
      if (deadlineNs - System.nanoTime() < 0) {
        throw new AssertionError(
            "not fully replicated after "
                + RECOVERY_MAX.toSeconds()
                + " s: "
                + unhealthy.orElseGet(topic::toString));
      }
      Waits.pace(System.nanoTime() + POLL.toNanos());
    }
    throw new InterruptedException();
  }

  /** Kills all nodes and requires each replica's disk to hold exactly the log that was served. */
  void requireEqualLogs(TopicDescription topic, LogClient reader) throws Exception {
    List<List<Stored>> served = new ArrayList<>();
    for (TopicDescription.Partition partition : topic.partitions()) {
      served.add(
          served(reader.open(Layout.TOPIC, partition.partition()), partition.highWatermark()));
    }
    cluster.nodes().forEach(cluster::kill);
    for (TopicDescription.Partition partition : topic.partitions()) {
      for (NodeId node : partition.replicas()) {
        int mismatch =
            Arrays.mismatch(
                onDisk(node, partition.partition()).toArray(),
                served.get(partition.partition()).toArray());
        assertThat(mismatch)
            .withFailMessage(
                "partition %d on %s differs from the served log at offset %d",
                partition.partition(), node, mismatch)
            .isNegative();
      }
    }
  }

  private static List<Stored> served(ReplicatedLog log, long end) throws Exception {
    List<Stored> records = new ArrayList<>();
    while (records.size() < end) {
      Batch batch =
          log.read(records.size(), 1 << 20, Consistency.LINEARIZABLE).get(1, TimeUnit.MINUTES);
      assertThat(batch.records())
          .as("records at offset %d of %d", records.size(), end)
          .isNotEmpty();
      batch
          .records()
          .forEach(
              record ->
                  records.add(new Stored(record.offset(), ByteBuffer.wrap(record.payload()))));
    }
    return records;
  }

  private List<Stored> onDisk(NodeId node, int partition) throws IOException {
    List<Stored> records = new ArrayList<>();
    try (OfflineLog log =
        cluster.backend().readOffline(cluster.dataDir(node), Layout.TOPIC, partition)) {
      for (var entry = log.next(); entry.isPresent(); entry = log.next()) {
        records.add(new Stored(entry.get().offset(), ByteBuffer.wrap(entry.get().payload())));
      }
    }
    return records;
  }

  private record Stored(long offset, ByteBuffer payload) {}
}
