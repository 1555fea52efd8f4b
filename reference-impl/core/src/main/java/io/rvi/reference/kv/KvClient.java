package io.rvi.reference.kv;

import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogConsumer;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.RequestFailedException;
import io.rvi.api.TopicDescription;
import io.rvi.reference.common.OneGroup;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.PollingConsumer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** Implements the log API on top of a {@link Store}. */
public final class KvClient implements LogClient {
  /**
   * The maximum number of partitions per topic. The limit exists because describing a topic reads
   * the head keys of all partitions in one request. A head key records where a partition's log
   * starts and ends.
   */
  public static final int PARTITIONS_MAX = OneGroup.PARTITIONS_MAX;

  static final String CLOSED = "the client is closed";

  /** The minimum size counted per record, so that pendingBytes also limits empty records. */
  private static final int PENDING_BYTES_MIN = 16;

  final Store store;
  final List<NodeId> nodes;
  final EventLoop loop;
  final Router router;
  final Duration deadline;
  final int recordBytesMax;
  final int batchBytes;
  final long retentionBytes;

  private final boolean canLinearize;
  private final int pendingBytesMax;
  private final TopicDescriber describer = new TopicDescriber(this);
  private final AtomicLong pendingBytes = new AtomicLong();
  private final AtomicBoolean closed = new AtomicBoolean();
  private final Map<String, Integer> partitionCounts = new ConcurrentHashMap<>();
  private final Map<PartitionKeys, KvLog> logs = new ConcurrentHashMap<>();

  /** The requests in progress. Used only on the client's thread. */
  private final Map<Object, CompletableFuture<?>> requests = new HashMap<>();

  /**
   * Creates a client that owns the store and closes it.
   *
   * @param canLinearize whether the store honours linearizable reads
   * @param retentionBytes how much of a topic to keep; 0 keeps everything
   */
  public KvClient(ClientSpec spec, Store store, boolean canLinearize, long retentionBytes) {
    this.store = store;
    this.canLinearize = canLinearize;
    this.retentionBytes = retentionBytes;
    nodes = spec.nodes().keySet().stream().sorted().toList();
    deadline = spec.settings().get(CommonSettings.REQUEST_DEADLINE);
    recordBytesMax = spec.settings().get(CommonSettings.RECORD_BYTES_MAX);
    batchBytes = spec.settings().get(CommonSettings.BATCH_BYTES);
    pendingBytesMax = spec.settings().get(CommonSettings.PENDING_BYTES);
    loop = new EventLoop("kv-client-" + spec.clientId());
    router = new Router(store, nodes, loop, KvBackend.attemptTimeout(spec.settings()));
  }

  @Override
  public CompletableFuture<Void> createTopic(String name, int partitions, int replicas) {
    if (isClosed()) {
      return failed(ErrorCode.CLOSED, CLOSED);
    }
    Optional<RequestFailedException> refusal =
        new OneGroup(nodes).refusal(name, partitions, replicas);
    if (refusal.isPresent()) {
      return CompletableFuture.failedFuture(refusal.get());
    }
    byte[] shape = ByteBuffer.allocate(Integer.BYTES).putInt(partitions).array();
    Store.Write write = new Store.Write(PartitionKeys.ofTopic(name), 0, shape, Map.of(), List.of());
    return request(
        "creating topic " + name,
        node ->
            store
                .write(node, write)
                .thenCompose(any -> partitions(node, name))
                .thenAccept(
                    found -> {
                      if (found != partitions) {
                        throw new RequestFailedException(
                            ErrorCode.TOPIC_EXISTS,
                            "topic " + name + " exists with " + found + " partitions");
                      }
                    }));
  }

  @Override
  public CompletableFuture<TopicDescription> describe(String topic) {
    String what = "describing topic " + topic;
    Integer known = partitionCounts.get(topic);
    if (known != null) {
      // This path needs no leader, so it also works during an election.
      return submit(what, () -> describer.describe(topic, known));
    }
    return submit(
        what,
        () -> {
          CompletableFuture<Integer> count = router.call(node -> partitions(node, topic));
          CompletableFuture<TopicDescription> described =
              count.thenCompose(partitions -> describer.describe(topic, partitions));
          var unused = described.whenComplete((value, failure) -> count.cancel(false));
          return described;
        });
  }

  @Override
  public CompletableFuture<Void> reassign(String topic, int partition, List<NodeId> replicas) {
    return failed(ErrorCode.UNSUPPORTED, "a key-value store keeps every partition on every node");
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String topic, int partition, NodeId leader) {
    return failed(ErrorCode.UNSUPPORTED, "a key-value store has one leader for all partitions");
  }

  @Override
  public ReplicatedLog open(String topic, int partition) {
    return logs.computeIfAbsent(new PartitionKeys(topic, partition), keys -> new KvLog(this, keys));
  }

  @Override
  public LogConsumer consumer(String topic) {
    return new PollingConsumer(this, topic);
  }

  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    loop.execute(
        () -> {
          logs.values().forEach(KvLog::close);
          for (CompletableFuture<?> request : List.copyOf(requests.values())) {
            request.completeExceptionally(new RequestFailedException(ErrorCode.CLOSED, CLOSED));
          }
        });
    loop.stop();
    store.close();
  }

  boolean isClosed() {
    return closed.get();
  }

  /** Sends a request to the leader, and retries it until it completes or the deadline passes. */
  <T> CompletableFuture<T> request(String what, Function<NodeId, CompletableFuture<T>> attempt) {
    return submit(what, () -> router.call(attempt));
  }

  private <T> CompletableFuture<T> submit(String what, Supplier<CompletableFuture<T>> operation) {
    CompletableFuture<T> result = new CompletableFuture<>();
    if (!loop.execute(() -> run(what, operation, result))) {
      return failed(ErrorCode.CLOSED, CLOSED);
    }
    return result;
  }

  private <T> void run(
      String what, Supplier<CompletableFuture<T>> operation, CompletableFuture<T> result) {
    if (isClosed()) {
      result.completeExceptionally(new RequestFailedException(ErrorCode.CLOSED, CLOSED));
      return;
    }
    CompletableFuture<T> work = operation.get();
    Object id = new Object();
    requests.put(id, work);
    var timer =
        loop.schedule(
            () ->
                work.completeExceptionally(
                    new RequestFailedException(timeoutCode(), what + ": " + timeoutText())),
            deadline.toNanos());
    var unused =
        work.whenComplete(
            (value, failure) -> {
              requests.remove(id);
              timer.cancel(false);
              if (failure == null) {
                result.complete(value);
              } else {
                result.completeExceptionally(Router.unwrap(failure));
              }
            });
  }

  ErrorCode timeoutCode() {
    return router.hasLeader() ? ErrorCode.DEADLINE_EXCEEDED : ErrorCode.NO_LEADER;
  }

  String timeoutText() {
    return (router.hasLeader() ? "no result" : "no leader")
        + " within request.deadline, "
        + deadline.toMillis()
        + " ms"
        + router.lastFailure();
  }

  /** As {@link #request}, but refuses an unsupported consistency without waiting for a leader. */
  <T> CompletableFuture<T> read(
      String what, Consistency consistency, Function<NodeId, CompletableFuture<T>> attempt) {
    if (consistency == Consistency.LINEARIZABLE && !canLinearize && !isClosed()) {
      return failed(
          ErrorCode.UNSUPPORTED, "this store has no linearizable reads; read at COMMITTED");
    }
    return request(what, attempt);
  }

  CompletableFuture<Void> requirePartition(NodeId node, PartitionKeys keys) {
    return partitions(node, keys.topic())
        .thenAccept(
            count -> {
              if (keys.partition() < 0 || keys.partition() >= count) {
                throw new RequestFailedException(
                    ErrorCode.UNKNOWN_PARTITION,
                    "topic %s has partitions 0 to %s, not %s"
                        .formatted(keys.topic(), count - 1, keys.partition()));
              }
            });
  }

  /**
   * Returns a topic's cached partition count, or 1 if none is cached. The count is always cached
   * once the head key of any partition has been read.
   */
  int knownPartitions(String topic) {
    return partitionCounts.getOrDefault(topic, 1);
  }

  private CompletableFuture<Integer> partitions(NodeId node, String topic) {
    Integer known = partitionCounts.get(topic);
    if (known != null) {
      return CompletableFuture.completedFuture(known);
    }
    if (!OneGroup.isTopic(topic)) {
      return CompletableFuture.failedFuture(unknown(topic));
    }
    return store
        .get(node, List.of(PartitionKeys.ofTopic(topic)), canLinearize)
        .thenApply(
            values -> {
              int count = ByteBuffer.wrap(values.get(0).orElseThrow(() -> unknown(topic))).getInt();
              partitionCounts.put(topic, count);
              return count;
            });
  }

  private static RequestFailedException unknown(String topic) {
    return new RequestFailedException(
        ErrorCode.UNKNOWN_TOPIC, "no topic " + topic + "; create it first");
  }

  /**
   * Counts a record against the pendingBytes limit, or returns false if it does not fit. A record
   * that exceeds the limit is still accepted if nothing else is pending.
   */
  boolean reserve(byte[] payload) {
    int bytes = Math.max(PENDING_BYTES_MIN, payload.length);
    long total = pendingBytes.addAndGet(bytes);
    if (total > pendingBytesMax && total > bytes) {
      release(payload);
      return false;
    }
    return true;
  }

  void release(byte[] payload) {
    pendingBytes.addAndGet(-Math.max(PENDING_BYTES_MIN, payload.length));
  }

  static <T> CompletableFuture<T> failed(ErrorCode code, String message) {
    return CompletableFuture.failedFuture(new RequestFailedException(code, message));
  }
}
