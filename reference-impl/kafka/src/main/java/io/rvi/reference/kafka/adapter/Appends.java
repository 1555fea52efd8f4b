package io.rvi.reference.kafka.adapter;

import io.rvi.api.Appended;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.NotCommittedException;
import io.rvi.api.TopicDescription;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.reference.kafka.KafkaSettings;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.NotEnoughReplicasAfterAppendException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Sends a client's appends through Kafka's producer. Once the producer has a partition's metadata,
 * an append calls {@code send} directly. That call copies the payload into a batch and cannot
 * block. The producer drops its metadata when it can reach no broker that it knows, and appends
 * then wait here until it has bootstrapped again.
 */
final class Appends implements AutoCloseable {
  private final Map<String, Object> config;
  private final Topics topics;
  private final Operations operations;
  private final int recordBytesMax;
  private final int pendingBytesMax;
  private final int minInSync;
  private final long deadlineNs;
  private final AtomicLong pendingBytes = new AtomicLong();

  // Guarded by this. The producer is created on first use, because a client that never appends does
  // not need one.
  private @Nullable Producer<byte[], byte[]> producer;
  private volatile boolean closed;

  Appends(ClientSpec spec, Map<String, String> given, Topics topics, Operations operations) {
    this.config = new HashMap<>(given);
    config.put("client.id", spec.cluster() + "-" + spec.clientId());
    config.put(
        "bootstrap.servers",
        spec.nodes().values().stream().map(Endpoint::toString).collect(Collectors.joining(",")));
    this.topics = topics;
    this.operations = operations;
    this.recordBytesMax = spec.settings().get(CommonSettings.RECORD_BYTES_MAX);
    this.pendingBytesMax = spec.settings().get(CommonSettings.PENDING_BYTES);
    this.minInSync = spec.settings().get(KafkaSettings.MIN_INSYNC_REPLICAS);
    this.deadlineNs = spec.settings().get(CommonSettings.REQUEST_DEADLINE).toNanos();
  }

  private synchronized Producer<byte[], byte[]> producer() {
    if (closed) {
      throw Operations.closed();
    }
    if (producer == null) {
      producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
    }
    return producer;
  }

  /**
   * Converts the failure of an append into the exception for the caller. Once the producer has
   * accepted a record, the outcome is always unknown, because an earlier attempt may have stored
   * the record.
   */
  static LogException outcome(Exception failure, boolean wasAccepted, boolean isClosed) {
    ErrorCode code = isClosed ? ErrorCode.CLOSED : code(failure);
    String message = (isClosed ? "the client is closed: " : "Kafka: ") + failure.getMessage();
    return wasAccepted
        ? new UnknownOutcomeException(code, message, failure)
        : new NotCommittedException(code, message, failure);
  }

  /**
   * Names the cause of an accepted record's timeout, if the partition had a leader but too few
   * replicas in sync. The producer retries that refusal until its deadline, and then reports only
   * the timeout. The outcome stays unknown, because an earlier attempt may have stored the record.
   */
  static LogException explained(
      LogException timeout, TopicDescription.Partition seen, int minInSync) {
    int inSync = seen.inSync().size();
    return seen.leader().isPresent() && inSync < Math.min(minInSync, seen.replicas().size())
        ? new UnknownOutcomeException(
            ErrorCode.NOT_ENOUGH_REPLICAS,
            "no acknowledgement within request.deadline: the in-sync set has size %s, and"
                    .formatted(inSync)
                + " min.insync.replicas is "
                + minInSync,
            timeout)
        : timeout;
  }

  private static ErrorCode code(Exception failure) {
    if (failure instanceof BufferExhaustedException) {
      return ErrorCode.OVERLOADED;
    } else if (failure instanceof TimeoutException) {
      return ErrorCode.DEADLINE_EXCEEDED;
    } else if (failure instanceof RecordTooLargeException) {
      return ErrorCode.RECORD_TOO_LARGE;
    } else if (failure instanceof NotEnoughReplicasException
        || failure instanceof NotEnoughReplicasAfterAppendException) {
      return ErrorCode.NOT_ENOUGH_REPLICAS;
    }
    return failure instanceof RetriableException ? ErrorCode.LEADER_CHANGED : ErrorCode.INTERNAL;
  }

  @Override
  public void close() {
    Producer<byte[], byte[]> used;
    synchronized (this) {
      closed = true;
      used = producer;
    }
    if (used != null) {
      used.close(Duration.ZERO);
    }
  }

  /** The appends to one partition. */
  final class Lane {
    private final String topic;
    private final Integer partition;
    private final AtomicBoolean isDescribing = new AtomicBoolean();

    // Guarded by this. Holds copied payloads until the producer has the partition's metadata.
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private boolean isPreparing;
    private volatile @Nullable Producer<byte[], byte[]> ready;

    Lane(String topic, int partition) {
      this.topic = topic;
      this.partition = partition;
    }

    CompletableFuture<Appended> append(byte[] payload) {
      int bytes = payload.length;
      if (closed) {
        return refuse(ErrorCode.CLOSED, "the client is closed");
      } else if (bytes > recordBytesMax) {
        return refuse(
            ErrorCode.RECORD_TOO_LARGE,
            "a record of " + bytes + " bytes exceeds record.bytes.max, " + recordBytesMax);
      }
      Pending append = new Pending(this, Math.max(1, bytes));
      long before = pendingBytes.getAndAdd(append.bytes);
      if (before > 0 && before + append.bytes > pendingBytesMax) {
        pendingBytes.addAndGet(-append.bytes);
        return refuse(
            ErrorCode.OVERLOADED, "pending appends exceed pendingBytes, " + pendingBytesMax);
      }
      Producer<byte[], byte[]> known = ready;
      if (known == null || !append.offer(known, payload)) {
        enqueue(append, payload);
      }
      return append;
    }

    private CompletableFuture<Appended> refuse(ErrorCode code, String message) {
      return CompletableFuture.failedFuture(new NotCommittedException(code, message));
    }

    /**
     * Explains an accepted record's timeout by a description that was made while the record waited.
     * The failure must not wait for a new description, so that only serves the later appends.
     */
    private LogException explain(LogException failure) {
      if (failure.code() != ErrorCode.DEADLINE_EXCEEDED || minInSync == 1) {
        return failure;
      }
      if (isDescribing.compareAndSet(false, true)) {
        var unused =
            operations
                .start("describing topic " + topic, () -> topics.describe(topic))
                .whenComplete((described, error) -> isDescribing.set(false));
      }
      return topics
          .seenSince(topic, partition, System.nanoTime() - deadlineNs)
          .map(seen -> explained(failure, seen, minInSync))
          .orElse(failure);
    }

    private synchronized void enqueue(Pending append, byte[] payload) {
      Producer<byte[], byte[]> known = ready;
      if (known != null && append.offer(known, payload)) {
        return;
      }
      ready = null;
      waiting.add(new Waiting(append, payload.clone(), System.nanoTime() + deadlineNs));
      lookUp();
    }

    private synchronized void lookUp() {
      if (!isPreparing && !waiting.isEmpty()) {
        isPreparing = true;
        var unused =
            operations.start("finding topic " + topic, this::prepare).whenComplete(this::release);
      }
    }

    private Producer<byte[], byte[]> prepare() throws IOException, InterruptedException {
      var unused = topics.partition(topic, partition, false);
      try {
        if (producer().partitionsFor(topic).size() > partition) {
          return producer();
        }
        throw new IOException("the producer does not know partition " + partition + " yet");
      } catch (TimeoutException e) {
        throw new IOException("the producer has no metadata yet", e);
      }
    }

    private synchronized void release(
        @Nullable Producer<byte[], byte[]> prepared, @Nullable Throwable failure) {
      if (prepared == null) {
        LogException why = (LogException) Objects.requireNonNull(failure);
        isPreparing = false;
        boolean timedOut = why.code() == ErrorCode.DEADLINE_EXCEEDED;
        if (timedOut) {
          // Give each waiting append a timer, because it may expire before the next metadata lookup
          // returns.
          waiting.forEach(one -> one.atDeadline(() -> failWaiting(why, true)));
        }
        failWaiting(why, timedOut);
        lookUp();
        return;
      }
      for (Waiting one = waiting.peek(); one != null; one = waiting.peek()) {
        Pending append = one.append;
        if (!append.offer(prepared, one.payload)) {
          isPreparing = false;
          failWaiting(
              new NotCommittedException(ErrorCode.DEADLINE_EXCEEDED, "no broker is reachable"),
              true);
          lookUp();
          return;
        }
        waiting.remove();
        // Enforce the deadline here, because the producer's delivery timeout excludes the time that
        // the append spent in this queue.
        one.atDeadline(append::expire);
      }
      ready = prepared;
      isPreparing = false;
    }

    private synchronized void failWaiting(LogException why, boolean onlyOverdue) {
      // A continuation may append again, so update the queue before failing any future.
      Queue<Waiting> refused = new ArrayDeque<>();
      long now = System.nanoTime();
      while (!waiting.isEmpty() && (!onlyOverdue || waiting.element().endNs - now <= 0)) {
        refused.add(waiting.remove());
      }
      for (Waiting one : refused) {
        one.append.fail(
            new NotCommittedException(why.code(), String.valueOf(why.getMessage()), why));
      }
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // The payload is a private copy and is never compared.
  private record Waiting(Pending append, byte[] payload, long endNs) {
    void atDeadline(Runnable action) {
      CompletableFuture.delayedExecutor(
              endNs - System.nanoTime(), TimeUnit.NANOSECONDS, Runnable::run)
          .execute(action);
    }
  }

  /**
   * The future of one append. It also serves as the producer's callback, which saves an allocation.
   */
  private final class Pending extends CompletableFuture<Appended> implements Callback {
    private final Lane lane;
    private final int bytes;

    /**
     * The thread that is currently in {@code send}, or null. A callback on that thread means that
     * the producer rejected the record.
     */
    private @Nullable Thread sender;

    private boolean lackedMetadata;

    Pending(Lane lane, int bytes) {
      this.lane = lane;
      this.bytes = bytes;
    }

    /**
     * Hands the record to the producer.
     *
     * @return false if the producer has no metadata, in which case the append is still pending
     */
    boolean offer(Producer<byte[], byte[]> to, byte[] payload) {
      lackedMetadata = false;
      sender = Thread.currentThread();
      try {
        var unused = to.send(new ProducerRecord<>(lane.topic, lane.partition, null, payload), this);
      } catch (KafkaException | IllegalStateException e) {
        // The producer is closed or has a fatal error, but may already have queued the record.
        fail(outcome(e, true, closed));
      } finally {
        sender = null;
      }
      return !lackedMetadata;
    }

    @Override
    public void onCompletion(RecordMetadata metadata, @Nullable Exception failure) {
      if (failure != null) {
        boolean wasAccepted = !Thread.currentThread().equals(sender);
        if (!wasAccepted && code(failure) == ErrorCode.DEADLINE_EXCEEDED) {
          lackedMetadata = true;
        } else {
          fail(lane.explain(outcome(failure, wasAccepted, closed)));
        }
      } else if (metadata.hasOffset()) {
        pendingBytes.addAndGet(-bytes);
        complete(new Appended(metadata.offset(), topics.epoch(lane.topic, lane.partition)));
      } else {
        fail(
            new UnknownOutcomeException(
                ErrorCode.LEADER_CHANGED, "Kafka acknowledged a duplicate without its offset"));
      }
    }

    void fail(LogException failure) {
      pendingBytes.addAndGet(-bytes);
      completeExceptionally(failure);
    }

    void expire() {
      if (!isDone()) {
        completeExceptionally(
            lane.explain(
                new UnknownOutcomeException(
                    ErrorCode.DEADLINE_EXCEEDED, "no acknowledgement within request.deadline")));
      }
    }
  }
}
