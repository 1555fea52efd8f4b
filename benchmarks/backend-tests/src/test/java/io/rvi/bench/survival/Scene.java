package io.rvi.bench.survival;

import static org.assertj.core.api.Assertions.fail;

import io.rvi.api.Appended;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Links;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.trial.Topics;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Three Raft processes with small heaps, and a topic whose partitions the first node leads. A node
 * exits if it runs out of heap.
 */
final class Scene implements AutoCloseable {
  static final String TOPIC = "t";
  static final int HEAP_MIB = 128;
  static final NodeId N1 = new NodeId(1);
  static final NodeId N2 = new NodeId(2);
  static final NodeId N3 = new NodeId(3);

  static final ClusterSpec SPEC =
      ClusterSpec.of("raft", 3, Topology.PROCESSES)
          .withJvm(new JvmSpec(HEAP_MIB, JvmSpec.DEFAULT.flags()))
          .startingOften()
          .withSettings(
              Map.of(
                  "flush", "none",
                  "failureDetection", "1200ms",
                  "request.deadline", "80s",
                  "leader.imbalance.check.interval", "0ms"));

  final Cluster cluster;
  final LogClient client;
  private final Lab lab;
  private final int partitions;

  Scene(Path directory, ClusterSpec spec, int partitions) throws Exception {
    this.partitions = partitions;
    this.lab = Lab.open(directory);
    try {
      this.cluster = lab.start(spec);
      this.client = cluster.connect("client", Map.of());
      Topics.create(client, TOPIC, partitions, 3);
      leadFrom(N1);
    } catch (Exception | AssertionError e) {
      lab.close();
      throw e;
    }
  }

  Links links() {
    return cluster.links().orElseThrow();
  }

  void leadFrom(NodeId node) throws Exception {
    for (int i = 0; i < partitions; i++) {
      int partition = i;
      Waits.until(
          node + " leads partition " + partition,
          () ->
              client
                  .transferLeadership(TOPIC, partition, node)
                  .handle((done, failure) -> failure == null)
                  .get());
    }
  }

  /** Appends records to the partitions in turn, with a limit on those in flight. */
  void append(LogClient producer, int records, int recordBytes, int inFlight) throws Exception {
    Queue<CompletableFuture<Appended>> pending = new ArrayDeque<>();
    for (int i = 0; i < records; i++) {
      pending.add(producer.open(TOPIC, i % partitions).append(new byte[recordBytes]));
      if (pending.size() == inFlight) {
        await(pending.remove());
      }
    }
    for (CompletableFuture<Appended> append : pending) {
      await(append);
    }
  }

  /** Waits for a request, and fails at once if a node that should be running has exited. */
  <T> T await(CompletableFuture<T> request) throws Exception {
    while (true) {
      try {
        return request.get(1, TimeUnit.SECONDS);
      } catch (TimeoutException stillPending) { // The request's own deadline ends the loop.
        requireNoneHasExited();
      }
    }
  }

  /** Waits until a node has applied exactly this many records of the topic. */
  void awaitRecords(NodeId node, long records) throws Exception {
    Waits.until(
        node + " has " + records + " records",
        () -> {
          requireNoneHasExited();
          return applied(node) == records;
        });
  }

  private long applied(NodeId node) {
    return cluster.describe(TOPIC).map(TopicDescription::partitions).orElse(List.of()).stream()
        .flatMap(partition -> partition.replicaStates().stream())
        .filter(replica -> replica.node().equals(node))
        .mapToLong(TopicDescription.ReplicaState::highWatermark)
        .sum();
  }

  /** Looks at the processes, because a busy node can be slow to give its status. */
  private void requireNoneHasExited() {
    for (NodeId node : cluster.nodes()) {
      OptionalLong pid = cluster.pid(node);
      if (pid.isPresent() && ProcessHandle.of(pid.getAsLong()).isEmpty()) {
        fail("%s has exited: %s", node, cluster.status(node).detail());
      }
    }
  }

  @Override
  public void close() {
    lab.close();
  }
}
