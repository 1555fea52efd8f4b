package io.rvi.reference.ratis.stock;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogConsumer;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.RequestFailedException;
import io.rvi.api.TopicDescription;
import io.rvi.reference.common.OneGroup;
import io.rvi.reference.common.OneGroup.View;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.PollingConsumer;
import io.rvi.spi.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.client.retry.RequestTypeDependentRetryPolicy;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto.TypeCase;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.util.TimeDuration;

/**
 * Implements the log API on top of {@link RaftClient}. RaftClient finds the leader, orders writes
 * and retries them.
 */
final class Client implements LogClient {
  static final String CLOSED = "the client is closed";

  /**
   * The pause between retries. By default RaftClient retries without a pause, which would starve an
   * election of CPU time.
   */
  private static final int RETRY_MS = 20;

  /**
   * How many times RaftClient attempts a query before this class checks the query's deadline again.
   */
  private static final int QUERY_ATTEMPTS = 10;

  /** How long a description waits for each node. */
  private static final int STATUS_MS = 1000;

  final Settings settings;
  final Duration deadline;
  final RaftClient raft;
  final AtomicLong pendingBytes = new AtomicLong();

  /**
   * The thread that calls {@link #raft}. A call can block for seconds while a connection closes.
   */
  final ScheduledExecutorService sender;

  /**
   * The client for status requests. It is separate so that a failed status request cannot reset the
   * connections that appends use.
   */
  private final RaftClient observer;

  private final OneGroup group;
  private final Map<NodeId, ExecutorService> observers = new TreeMap<>();
  private final Map<String, Integer> partitionCounts = new ConcurrentHashMap<>();
  private final Map<Map.Entry<String, Integer>, Log> logs = new ConcurrentHashMap<>();
  private final Set<CompletableFuture<?>> requests = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  Client(ClientSpec spec) {
    settings = spec.settings();
    deadline = settings.get(CommonSettings.REQUEST_DEADLINE);
    group = new OneGroup(spec.nodes().keySet().stream().sorted().toList());
    List<RaftPeer> peers =
        spec.nodes().entrySet().stream()
            .map(node -> Server.peer(node.getKey().toString(), node.getValue().toString()))
            .toList();
    raft = connect(Server.group(spec.cluster(), peers), retries());
    observer = connect(Server.group(spec.cluster(), peers), RetryPolicies.noRetry());
    sender = thread("ratis-client-" + spec.clientId());
    group.nodes().forEach(node -> observers.put(node, thread("ratis-status-" + node)));
  }

  /**
   * Returns the retry policy. Writes are retried forever, because once RaftClient gives up on one
   * write, it fails all later ones.
   */
  private static RetryPolicy retries() {
    TimeDuration pause = TimeDuration.valueOf(RETRY_MS, MILLISECONDS);
    return RequestTypeDependentRetryPolicy.newBuilder()
        .setRetryPolicy(TypeCase.WRITE, RetryPolicies.retryForeverWithSleep(pause))
        .setRetryPolicy(TypeCase.WATCH, RetryPolicies.retryForeverWithSleep(pause))
        .setRetryPolicy(
            TypeCase.READ, RetryPolicies.retryUpToMaximumCountWithFixedSleep(QUERY_ATTEMPTS, pause))
        .build();
  }

  private static RaftClient connect(RaftGroup group, RetryPolicy retries) {
    RaftProperties properties = new RaftProperties();
    // Remove RaftClient's own limit on outstanding requests, because the inFlight setting already
    // limits them.
    RaftClientConfigKeys.Async.setOutstandingRequestsMax(properties, Integer.MAX_VALUE);
    return RaftClient.newBuilder()
        .setRaftGroup(group)
        .setProperties(properties)
        .setRetryPolicy(retries)
        .build();
  }

  /**
   * Creates a single-thread executor that discards tasks after shutdown. The requests of discarded
   * tasks are failed by {@link #close}.
   */
  private static ScheduledExecutorService thread(String name) {
    return new ScheduledThreadPoolExecutor(
        1,
        task -> {
          Thread thread = new Thread(task, name);
          thread.setDaemon(true);
          return thread;
        },
        new ThreadPoolExecutor.DiscardPolicy());
  }

  @Override
  public CompletableFuture<Void> createTopic(String name, int partitions, int replicas) {
    Optional<RequestFailedException> refusal = group.refusal(name, partitions, replicas);
    if (refusal.isPresent() && !closed) {
      return CompletableFuture.failedFuture(refusal.get());
    }
    Request create = new Request(Request.Kind.CREATE, name, 0, 0, partitions, List.of());
    return ask("creating topic " + name, create, reply -> true).thenAccept(reply -> {});
  }

  @Override
  public CompletableFuture<TopicDescription> describe(String topic) {
    Request status = new Request(Request.Kind.STATUS, topic, 0, 0, 0, List.of());
    Integer known = partitionCounts.get(topic);
    if (known != null && !closed) {
      // This path needs no leader, so it also works during an election.
      return describe(status, known);
    }
    return ask("describing topic " + topic, status, reply -> true)
        .thenCompose(
            reply -> {
              if (reply.ends().isEmpty()) {
                throw new RequestFailedException(
                    ErrorCode.UNKNOWN_TOPIC, "no topic " + topic + "; create it first");
              }
              partitionCounts.put(topic, reply.ends().size());
              return describe(status, reply.ends().size());
            });
  }

  private CompletableFuture<TopicDescription> describe(Request status, int partitions) {
    long waitMs = Math.min(STATUS_MS, deadline.toMillis());
    List<CompletableFuture<Optional<View>>> views =
        observers.entrySet().stream()
            .map(
                node ->
                    CompletableFuture.supplyAsync(
                        () -> view(node.getKey(), status), node.getValue()))
            .map(view -> view.completeOnTimeout(Optional.empty(), waitMs, MILLISECONDS))
            .toList();
    return CompletableFuture.allOf(views.toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> views.stream().flatMap(view -> view.join().stream()).toList())
        .thenApply(answers -> group.describe(status.topic(), partitions, answers));
  }

  private Optional<View> view(NodeId node, Request status) {
    try {
      RaftPeerId server = RaftPeerId.valueOf(node.toString());
      Reply reply =
          Reply.decode(observer.io().sendStaleRead(status.encode(), 0, server).getMessage());
      return Optional.of(new View(node, reply.leads(), reply.term(), reply.ends()));
    } catch (IOException unreachable) {
      return Optional.empty();
    }
  }

  /**
   * Repeats an idempotent request until the leader gives a reply that is not stale, or the deadline
   * passes.
   */
  @SuppressWarnings("CollectionUndefinedEquality") // A future is equal only to itself.
  CompletableFuture<Reply> ask(String what, Request request, Predicate<Reply> isCurrent) {
    CompletableFuture<Reply> result = new CompletableFuture<>();
    requests.add(result);
    if (closed) {
      result.cancel(false);
    }
    sender.execute(() -> attempt(request, isCurrent, result));
    return result
        .orTimeout(deadline.toMillis(), MILLISECONDS)
        .handle(
            (reply, failure) -> {
              requests.remove(result);
              if (failure instanceof TimeoutException) {
                throw new RequestFailedException(ErrorCode.DEADLINE_EXCEEDED, what + ": " + late());
              }
              if (failure != null) {
                throw new RequestFailedException(ErrorCode.CLOSED, what + ": " + CLOSED);
              }
              ErrorCode refusal = reply.refusal();
              if (refusal != null) {
                throw new RequestFailedException(refusal, what + ": " + explain(refusal));
              }
              return reply;
            });
  }

  private void attempt(
      Request request, Predicate<Reply> isCurrent, CompletableFuture<Reply> result) {
    if (result.isDone()) {
      return;
    }
    var sent =
        request.kind() == Request.Kind.CREATE
            ? raft.async().send(request.encode())
            : raft.async().sendReadOnlyUnordered(request.encode());
    var unused =
        sent.thenApply(answer -> Reply.decode(answer.getMessage()))
            .whenComplete(
                (reply, failure) -> {
                  if (failure == null && (reply.refusal() != null || isCurrent.test(reply))) {
                    result.complete(reply);
                  } else {
                    Runnable again = () -> attempt(request, isCurrent, result);
                    var unusedTimer = sender.schedule(again, RETRY_MS, MILLISECONDS);
                  }
                });
  }

  String late() {
    return "no result within request.deadline, " + deadline.toMillis() + " ms";
  }

  /** The error message for a request that {@link LogMachine} rejected. */
  static String explain(ErrorCode refusal) {
    return switch (refusal) {
      case UNKNOWN_TOPIC -> "no such topic; create it first";
      case UNKNOWN_PARTITION -> "the topic has no such partition";
      case TOPIC_EXISTS -> "it exists with another number of partitions";
      default -> "a retry arrived after the same or a later batch was stored";
    };
  }

  @Override
  public CompletableFuture<Void> reassign(String topic, int partition, List<NodeId> replicas) {
    return failed(ErrorCode.UNSUPPORTED, "backend ratis keeps every partition on every node");
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String topic, int partition, NodeId leader) {
    return failed(ErrorCode.UNSUPPORTED, "backend ratis has one leader for all partitions");
  }

  static <T> CompletableFuture<T> failed(ErrorCode code, String message) {
    return CompletableFuture.failedFuture(new RequestFailedException(code, message));
  }

  @Override
  public ReplicatedLog open(String topic, int partition) {
    return logs.computeIfAbsent(
        Map.entry(topic, partition), key -> new Log(this, topic, partition));
  }

  @Override
  public LogConsumer consumer(String topic) {
    return new PollingConsumer(this, topic);
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    logs.values().forEach(Log::close);
    requests.forEach(request -> request.cancel(false));
    sender.shutdownNow();
    observers.values().forEach(ExecutorService::shutdownNow);
    try (observer) {
      raft.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
