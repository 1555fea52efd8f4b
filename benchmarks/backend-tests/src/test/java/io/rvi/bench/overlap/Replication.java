package io.rvi.bench.overlap;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.bench.fault.Health;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Waits;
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
import java.util.concurrent.ExecutionException;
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

  /**
   * Waits until all nodes are running and all replicas have caught up and are in sync. For Raft, in
   * sync means that the replica is a voter.
   */
  TopicDescription awaitFull() throws InterruptedException {
    return await(Replication::isFull);
  }

  /**
   * Waits until the topic is fully replicated and every replica's log ends at the high watermark.
   * The cluster must be idle.
   */
  TopicDescription awaitConverged() throws InterruptedException {
    return await(
        partition ->
            isFull(partition)
                && partition.replicaStates().stream()
                    .allMatch(replica -> replica.logEnd() == partition.highWatermark()));
  }

  /**
   * Waits until all nodes except the absent ones are running, and their replicas are in sync and
   * have caught up.
   */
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

  /**
   * Whether all replicas except the absent ones are in sync and have caught up. They must reach the
   * first high watermark that was observed, because the load keeps raising the current one.
   */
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

  /** Returns the log of each partition, read through a client. The cluster must be idle. */
  static List<Log> served(TopicDescription topic, LogClient reader) throws Exception {
    List<Log> served = new ArrayList<>();
    for (TopicDescription.Partition partition : topic.partitions()) {
      ReplicatedLog log = reader.open(Layout.TOPIC, partition.partition());
      served.add(Polls.first("the served log", () -> served(log, partition.highWatermark())));
    }
    return served;
  }

  /**
   * Checks that each stopped replica's disk contains exactly the log that the cluster served.
   * Replicas delete old records independently, so the comparison begins at the higher of the two
   * start offsets.
   */
  void requireEqualLogs(TopicDescription topic, List<Log> served) throws IOException {
    for (TopicDescription.Partition partition : topic.partitions()) {
      for (NodeId node : partition.replicas()) {
        Log expected = served.get(partition.partition());
        Log found = onDisk(node, partition.partition());
        long start = Math.max(expected.start(), found.start());
        int mismatch = Arrays.mismatch(found.from(start), expected.from(start));
        assertThat(mismatch)
            .withFailMessage(
                "partition %d on %s differs from the served log at offset %d",
                partition.partition(), node, start + mismatch)
            .isNegative();
        assertThat(found.end())
            .as("the end of partition %d on %s", partition.partition(), node)
            .isEqualTo(expected.end());
      }
    }
  }

  /**
   * Reads the log up to {@code end}. Returns empty if retention deleted records during the read.
   */
  private static Optional<Log> served(ReplicatedLog log, long end) throws Exception {
    long start = log.startOffset().get(1, TimeUnit.MINUTES);
    List<Stored> records = new ArrayList<>();
    while (start + records.size() < end) {
      long next = start + records.size();
      Batch batch;
      try {
        batch = log.read(next, 1 << 20, Consistency.LINEARIZABLE).get(1, TimeUnit.MINUTES);
      } catch (ExecutionException e) {
        if (log.startOffset().get(1, TimeUnit.MINUTES) > next) {
          return Optional.empty();
        }
        throw e;
      }
      assertThat(batch.records()).as("records at offset %d of %d", next, end).isNotEmpty();
      batch
          .records()
          .forEach(
              record ->
                  records.add(new Stored(record.offset(), ByteBuffer.wrap(record.payload()))));
    }
    return Optional.of(new Log(start, records));
  }

  private Log onDisk(NodeId node, int partition) throws IOException {
    List<Stored> records = new ArrayList<>();
    try (OfflineLog log =
        cluster.backend().readOffline(cluster.dataDir(node), Layout.TOPIC, partition)) {
      for (var entry = log.next(); entry.isPresent(); entry = log.next()) {
        records.add(new Stored(entry.get().offset(), ByteBuffer.wrap(entry.get().payload())));
      }
      return new Log(log.startOffset(), records);
    }
  }

  /** The records of a log from its start offset on. */
  record Log(long start, List<Stored> records) {
    Object[] from(long offset) {
      return records.stream().skip(offset - start).toArray();
    }

    long end() {
      return start + records.size();
    }
  }

  /** One record. */
  record Stored(long offset, ByteBuffer payload) {}
}
