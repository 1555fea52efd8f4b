package io.rvi.reference.kafka.adapter;

import io.rvi.api.ErrorCode;
import io.rvi.api.NodeId;
import io.rvi.api.RequestFailedException;
import io.rvi.api.TopicDescription;
import io.rvi.api.TopicDescription.ReplicaState;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Creates topics, and describes them by asking every broker. Its methods do not retry. */
final class Topics implements AutoCloseable {
  private static final int PARTITIONS_MAX = 10_000;

  private final Map<NodeId, Broker> brokers = new TreeMap<>();
  private final ExecutorService probes;
  private final long patienceMs;
  private final AtomicInteger turn = new AtomicInteger();
  private final Map<String, Described> latest = new ConcurrentHashMap<>();

  /** The latest probe of each unresponsive broker. Descriptions do not wait for these brokers. */
  private final Map<NodeId, CompletableFuture<Report>> silent = new ConcurrentHashMap<>();

  /** A description, and the {@link System#nanoTime} at which it was made. */
  private record Described(TopicDescription topic, long atNs) {}

  /** What one broker knows of a topic, by partition. */
  private record Report(
      NodeId node,
      Map<Integer, MetadataResponsePartition> metadata,
      Map<Integer, ReplicaState> own) {}

  Topics(ClientSpec spec) {
    patienceMs = patienceMs(spec.settings());
    probes = Executors.newCachedThreadPool(Operations.threads(spec.clientId()));
    long detectionMs = spec.settings().get(CommonSettings.FAILURE_DETECTION).toMillis();
    int timeoutMs = (int) Math.max(1_000, detectionMs);
    spec.nodes()
        .forEach((id, at) -> brokers.put(id, new Broker(id, at, spec.clientId(), timeoutMs)));
  }

  /**
   * Returns how long to wait for a broker's report before treating the broker as silent. The wait
   * is short enough to leave most of the deadline for the request itself.
   */
  static long patienceMs(Settings settings) {
    long detection = settings.get(CommonSettings.FAILURE_DETECTION).toMillis();
    long deadline = settings.get(CommonSettings.REQUEST_DEADLINE).toMillis();
    return Math.min(1_000, Math.min(detection, deadline / 4));
  }

  Broker broker(NodeId node) {
    return Objects.requireNonNull(brokers.get(node));
  }

  void create(String name, int partitions, int replicas) throws IOException, InterruptedException {
    List<NodeId> nodes = List.copyOf(brokers.keySet());
    require(
        name.matches("(?!\\.\\.?$)[A-Za-z0-9._-]{1,100}"),
        "a topic name must be 1 to 100 letters, digits, dots, underscores or hyphens (except . and ..), not \""
            + name
            + "\"");
    require(
        partitions >= 1 && partitions <= PARTITIONS_MAX,
        "partitions must be 1 to " + PARTITIONS_MAX + ", not " + partitions);
    require(
        replicas >= 1 && replicas <= nodes.size(),
        "replicas must be 1 to the number of nodes, " + nodes.size() + ", not " + replicas);
    CreatableTopic topic =
        new CreatableTopic().setName(name).setNumPartitions(-1).setReplicationFactor((short) -1);
    for (int partition = 0; partition < partitions; partition++) {
      List<Integer> ids =
          place(partition, partitions, replicas, nodes.size())
              .mapToObj(i -> nodes.get(i).value())
              .toList();
      topic
          .assignments()
          .add(new CreatableReplicaAssignment().setPartitionIndex(partition).setBrokerIds(ids));
    }
    CreatableTopicResult result =
        broker(nodes.get(Math.floorMod(turn.getAndIncrement(), nodes.size()))).create(topic);
    Errors error = Errors.forCode(result.errorCode());
    require(error != Errors.INVALID_TOPIC_EXCEPTION, name + ": " + result.errorMessage());
    if (error != Errors.NONE && error != Errors.TOPIC_ALREADY_EXISTS) {
      throw new IOException(error + ": " + result.errorMessage());
    }
    List<Report> reports = survey(name);
    if (reports.stream().anyMatch(report -> report.metadata().isEmpty())) {
      throw new IOException("a broker does not know the topic yet");
    }
    List<TopicDescription.Partition> found = merge(name, reports).partitions();
    int copies = found.get(0).replicas().size();
    if (found.size() != partitions || copies != replicas) {
      throw new RequestFailedException(
          ErrorCode.TOPIC_EXISTS,
          "topic "
              + name
              + " exists with "
              + found.size()
              + " partitions and "
              + copies
              + " replicas");
    }
    if (found.stream().anyMatch(partition -> partition.leader().isEmpty())) {
      throw new IOException("a partition has no leader yet");
    }
  }

  /**
   * Returns the node indexes of a partition's replicas, leader first. Kafka's own placement starts
   * at a random broker, whereas this one is deterministic. Partitions are placed in rounds of at
   * most one leader per node. Each round spaces its leaders evenly around the ring of nodes, which
   * also balances the followers.
   */
  static IntStream place(int partition, int partitions, int replicas, int nodes) {
    int inRound = Math.min(nodes, partitions - partition / nodes * nodes);
    int leader = partition % nodes * nodes / inRound;
    return IntStream.range(0, replicas).map(i -> (leader + i) % nodes);
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new RequestFailedException(ErrorCode.INVALID_ARGUMENT, otherwise);
    }
  }

  TopicDescription describe(String topic) throws IOException, InterruptedException {
    return merge(topic, survey(topic));
  }

  /** A partition as it was last described, or as it is now if {@code refresh} is set. */
  TopicDescription.Partition partition(String topic, int partition, boolean refresh)
      throws IOException, InterruptedException {
    Described known = refresh ? null : latest.get(topic);
    List<TopicDescription.Partition> all =
        (known == null ? describe(topic) : known.topic()).partitions();
    if (partition < 0 || partition >= all.size()) {
      throw new RequestFailedException(
          ErrorCode.UNKNOWN_PARTITION,
          "topic " + topic + " has partitions 0 to " + (all.size() - 1) + ", not " + partition);
    }
    return all.get(partition);
  }

  private List<Report> survey(String topic) throws IOException, InterruptedException {
    long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(patienceMs);
    Map<NodeId, CompletableFuture<Report>> awaited = new TreeMap<>();
    for (Broker broker : brokers.values()) {
      if (!isSilent(broker, topic)) {
        awaited.put(broker.id(), probe(broker, topic));
      }
    }
    List<Report> reports = new ArrayList<>();
    String obstacle = "no broker responds";
    for (Map.Entry<NodeId, CompletableFuture<Report>> probe : awaited.entrySet()) {
      try {
        reports.add(probe.getValue().get(endNs - System.nanoTime(), TimeUnit.NANOSECONDS));
      } catch (TimeoutException e) {
        silent.put(probe.getKey(), probe.getValue());
      } catch (ExecutionException e) {
        obstacle = String.valueOf(e.getMessage());
      }
    }
    if (reports.isEmpty()) {
      throw new IOException(obstacle);
    }
    return reports;
  }

  /**
   * Returns whether a broker still counts as silent, which it does until a probe succeeds. If the
   * last probe failed, this method starts another.
   */
  private boolean isSilent(Broker broker, String topic) {
    return silent.computeIfPresent(
            broker.id(),
            (id, last) -> {
              if (!last.isDone()) {
                return last;
              }
              return last.isCompletedExceptionally() ? probe(broker, topic) : null;
            })
        != null;
  }

  private CompletableFuture<Report> probe(Broker broker, String topic) {
    CompletableFuture<Report> result = new CompletableFuture<>();
    probes.execute(
        () -> {
          try {
            result.complete(report(broker, topic));
          } catch (IOException | RuntimeException | LinkageError e) {
            result.completeExceptionally(e);
          }
        });
    return result;
  }

  /**
   * Queries one broker for its view of a topic. The ListOffsets request uses the debugging replica
   * id, which makes followers also report their log end offsets.
   */
  private static Report report(Broker broker, String topic) throws IOException {
    Map<Integer, MetadataResponsePartition> metadata = new HashMap<>();
    broker.metadata(topic).partitions().forEach(one -> metadata.put(one.partitionIndex(), one));
    List<ListOffsetsPartition> held =
        metadata.values().stream()
            .filter(one -> one.replicaNodes().contains(broker.id().value()))
            .map(
                one ->
                    new ListOffsetsPartition()
                        .setPartitionIndex(one.partitionIndex())
                        .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP))
            .toList();
    Map<Integer, FetchPartition> ends = new HashMap<>();
    for (var end : broker.offsets(topic, ListOffsetsRequest.DEBUGGING_REPLICA_ID, held)) {
      if (end.errorCode() == Errors.NONE.code()) {
        int index = end.partitionIndex();
        ends.put(index, new FetchPartition().setPartition(index).setFetchOffset(end.offset()));
      }
    }
    Map<Integer, ReplicaState> own = new HashMap<>();
    for (PartitionData data : broker.fetch(topic, List.copyOf(ends.values()))) {
      if (data.errorCode() == Errors.NONE.code()) {
        int index = data.partitionIndex();
        int epoch = Objects.requireNonNull(metadata.get(index)).leaderEpoch();
        // The log may have grown between the two requests.
        long end =
            Math.max(data.highWatermark(), Objects.requireNonNull(ends.get(index)).fetchOffset());
        own.put(index, new ReplicaState(broker.id(), epoch, data.highWatermark(), end));
      }
    }
    return new Report(broker.id(), metadata, own);
  }

  private TopicDescription merge(String topic, List<Report> reports) {
    int partitions = reports.stream().mapToInt(one -> one.metadata().size()).max().orElse(0);
    if (partitions == 0) {
      throw new RequestFailedException(
          ErrorCode.UNKNOWN_TOPIC, "no topic " + topic + "; create it first");
    }
    TopicDescription description =
        new TopicDescription(
            topic, IntStream.range(0, partitions).mapToObj(i -> merge(i, reports)).toList());
    latest.put(topic, new Described(description, System.nanoTime()));
    return description;
  }

  /**
   * Merges the brokers' reports on a partition. It takes the newest epoch, and within that epoch
   * prefers the leader's view, because ISR changes do not raise the epoch.
   */
  private static TopicDescription.Partition merge(int index, List<Report> reports) {
    Map<NodeId, MetadataResponsePartition> views = new TreeMap<>();
    List<ReplicaState> states = new ArrayList<>();
    for (Report report : reports) {
      Optional.ofNullable(report.metadata().get(index))
          .ifPresent(one -> views.put(report.node(), one));
      Optional.ofNullable(report.own().get(index)).ifPresent(states::add);
    }
    MetadataResponsePartition newest =
        views.entrySet().stream()
            .max(
                Comparator.comparingInt(
                        (Map.Entry<NodeId, MetadataResponsePartition> view) ->
                            view.getValue().leaderEpoch())
                    .thenComparing(view -> view.getValue().leaderId() == view.getKey().value()))
            .orElseThrow()
            .getValue();
    Optional<ReplicaState> leader =
        states.stream()
            .filter(
                one ->
                    one.node().value() == newest.leaderId() && one.epoch() == newest.leaderEpoch())
            .findAny();
    return new TopicDescription.Partition(
        index,
        leader.map(ReplicaState::node),
        newest.leaderEpoch(),
        newest.replicaNodes().stream().map(NodeId::new).toList(),
        Set.copyOf(newest.isrNodes().stream().map(NodeId::new).toList()),
        leader.map(ReplicaState::highWatermark).orElse(0L),
        leader.map(ReplicaState::logEnd).orElse(0L),
        states);
  }

  /** The epoch in a partition's last description; 0 if there is none. */
  long epoch(String topic, int partition) {
    Described known = latest.get(topic);
    return known == null ? 0 : known.topic().partitions().get(partition).epoch();
  }

  /** A partition as it was last described, unless that was before {@code sinceNs}. Never blocks. */
  Optional<TopicDescription.Partition> seenSince(String topic, int partition, long sinceNs) {
    return Optional.ofNullable(latest.get(topic))
        .filter(known -> known.atNs() - sinceNs >= 0)
        .map(known -> known.topic().partitions().get(partition));
  }

  @Override
  public void close() {
    var unused = probes.shutdownNow();
    brokers.values().forEach(Broker::close);
  }
}
